package io.slotkeeper.transfer.importer;

import io.slotkeeper.transfer.storage.BulkInput;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Buffers bytes on disk between a fast writer and a slower reader. A server disconnects a replica whose output buffer
 * grows too large, so the backlog has to wait here instead. The files are unlinked, so they disappear when the process
 * exits for any reason. Supports one writer and one reader.
 */
final class Spool implements Closeable {
    private static final long SEGMENT_BYTES = 64L << 20;

    private final Path directory;
    private final Deque<Segment> segments = new ArrayDeque<>();
    private long unreadBytes;
    private boolean ended;
    private IOException failure;

    private static final class Segment {
        private final FileChannel file;
        private long written;
        private long read;

        Segment(Path directory) throws IOException {
            Path name = Files.createTempFile(directory, "slotkeeper-import", null);
            this.file = FileChannel.open(
                    name, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
        }
    }

    Spool(Path directory) {
        this.directory = directory;
    }

    /** Returns the number of unread bytes. */
    synchronized long unreadBytes() {
        return unreadBytes;
    }

    /** Returns a stream that writes to the spool. Closing the stream has no effect; call {@link #end} instead. */
    OutputStream output() {
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int from, int count) throws IOException {
                try {
                    store(bytes, from, count);
                } catch (IOException e) {
                    throw new IOException(
                            "incoming data cannot be buffered in " + directory + " (" + e.getMessage()
                                    + "): choose a directory with more free space with --buffer",
                            e);
                }
            }
        };
    }

    private synchronized void store(byte[] bytes, int from, int count) throws IOException {
        Segment last = segments.peekLast();
        if (last == null || last.written >= SEGMENT_BYTES) {
            last = new Segment(directory);
            segments.add(last);
        }
        ByteBuffer source = ByteBuffer.wrap(bytes, from, count);
        while (source.hasRemaining()) {
            last.written += last.file.write(source, last.written);
        }
        unreadBytes += count;
        notifyAll();
    }

    /** Marks the end of the input. The reader gets all buffered bytes, and then the failure if there is one. */
    synchronized void end(IOException cause) {
        ended = true;
        failure = cause;
        notifyAll();
    }

    /** Returns a stream that reads from the spool, and blocks for more bytes until the input ends. */
    InputStream input() {
        return new BulkInput() {

            @Override
            public int read(byte[] into, int from, int count) throws IOException {
                return take(into, from, count, Long.MAX_VALUE);
            }
        };
    }

    /**
     * Reads some bytes.
     *
     * @param timeoutMillis how long to wait for the first byte
     * @return the number of bytes; 0 on a timeout, and -1 at the end
     */
    synchronized int take(byte[] into, int from, int count, long timeoutMillis) throws IOException {
        awaitBytes(timeoutMillis);
        if (unreadBytes == 0) {
            if (failure != null) {
                throw new IOException(failure.getMessage(), failure);
            }
            return ended ? -1 : 0;
        }
        Segment first = segments.getFirst();
        ByteBuffer target = ByteBuffer.wrap(into, from, (int) Math.min(count, first.written - first.read));
        int taken = first.file.read(target, first.read);
        first.read += taken;
        unreadBytes -= taken;
        if (first.read == first.written) {
            recycle(first);
        }
        return taken;
    }

    private void recycle(Segment segment) throws IOException {
        if (segments.size() > 1) {
            segments.removeFirst();
            segment.file.close();
        } else {
            segment.read = 0;
            segment.written = 0;
        }
    }

    private void awaitBytes(long timeoutMillis) throws InterruptedIOException {
        long deadline = System.nanoTime() / 1_000_000 + Math.min(timeoutMillis, Integer.MAX_VALUE);
        try {
            long left = Math.min(timeoutMillis, Integer.MAX_VALUE);
            while (unreadBytes == 0 && !ended && left > 0) {
                wait(left);
                left = deadline - System.nanoTime() / 1_000_000;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    @Override
    public synchronized void close() throws IOException {
        end(failure);
        for (Segment segment : segments) {
            segment.file.close();
        }
        segments.clear();
        unreadBytes = 0;
    }
}
