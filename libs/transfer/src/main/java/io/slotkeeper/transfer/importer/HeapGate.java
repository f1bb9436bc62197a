package io.slotkeeper.transfer.importer;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.concurrent.Semaphore;

/**
 * Lets only one thread at a time hold a large value, so that the required heap does not depend on the number of source
 * shards. There is one gate per JVM.
 */
final class HeapGate {
    /** Values up to this size need no permit. */
    static final long LARGE_VALUE_BYTES = 4 << 20;

    private static final Semaphore PERMIT = new Semaphore(1, true);
    private static volatile Thread holder;

    private HeapGate() {}

    /** Waits for the permit. Returns false if this thread already holds it. */
    static boolean enter() throws InterruptedIOException {
        if (Thread.currentThread().equals(holder)) {
            return false;
        }
        try {
            PERMIT.acquire();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
        holder = Thread.currentThread();
        return true;
    }

    /** Releases the permit. Does nothing unless this thread holds it. */
    static void leave() {
        if (Thread.currentThread().equals(holder)) {
            holder = null;
            PERMIT.release();
        }
    }

    /**
     * Wraps an RDB stream, which does not announce the size of a value. The gate is entered once a value has turned out
     * to be large.
     */
    static final class Input extends FilterInputStream {
        private long valueBytes;

        Input(InputStream in) {
            super(in);
        }

        @Override
        public int read(byte[] into, int from, int count) throws IOException {
            if (valueBytes > LARGE_VALUE_BYTES) {
                enter();
            }
            int read = in.read(into, from, count);
            valueBytes += Math.max(0, read);
            return read;
        }

        /** Releases the permit. Call it when the value that was read is no longer referenced. */
        void endValue() {
            valueBytes = 0;
            leave();
        }
    }
}
