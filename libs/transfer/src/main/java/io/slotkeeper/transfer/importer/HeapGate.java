package io.slotkeeper.transfer.importer;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.concurrent.Semaphore;

/** Lets only one thread at a time hold a large value, so that the heap does not depend on how many shards the source has. There is one per JVM. */
final class HeapGate {
    /** Values up to this size need no permission. */
    static final long FREE_BYTES = 4 << 20;

    private static final Semaphore PERMIT = new Semaphore(1, true);
    private static volatile Thread holder;

    private HeapGate() {}

    /** Waits for permission. Returns false if this thread already has it. */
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

    /** Does nothing unless this thread has entered. */
    static void leave() {
        if (Thread.currentThread().equals(holder)) {
            holder = null;
            PERMIT.release();
        }
    }

    /** An RDB stream, which does not announce the size of a value: the gate is entered once a value has turned out to be large. */
    static final class Input extends FilterInputStream {
        private long valueBytes;

        Input(InputStream in) {
            super(in);
        }

        @Override
        public int read(byte[] into, int from, int count) throws IOException {
            if (valueBytes > FREE_BYTES) {
                enter();
            }
            int read = in.read(into, from, count);
            valueBytes += Math.max(0, read);
            return read;
        }

        /** The caller no longer refers to the value that it has read. */
        void endValue() {
            valueBytes = 0;
            leave();
        }
    }
}
