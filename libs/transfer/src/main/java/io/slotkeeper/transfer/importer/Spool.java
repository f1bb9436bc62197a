package io.slotkeeper.transfer.importer;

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
 * Takes bytes as fast as they come, and gives them to a slower reader. A server drops replicas that let too much wait in its memory, so it waits
 * here, on the disk, in files without a name: they are gone with the process, however that ends. For one writer and one reader.
 */
final class Spool implements Closeable {
    private static final long SEGMENT = 64L << 20;

    private final Path directory;
    private final Deque<Segment> segments = new ArrayDeque<>();
    private long waiting;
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

    /** How much is still to be read. */
    synchronized long waiting() {
        return waiting;
    }

    /** Writes to it. Closing does nothing: {@link #end} says whether all has come. */
    OutputStream output() {
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int from, int count) throws IOException {
                append(bytes, from, count);
            }
        };
    }

    private void append(byte[] bytes, int from, int count) throws IOException {
        try {
            store(bytes, from, count);
        } catch (IOException e) {
            throw new IOException(
                    "what has to wait cannot be kept in " + directory + " (" + e.getMessage()
                            + "): name a directory with more room by --buffer",
                    e);
        }
    }

    private synchronized void store(byte[] bytes, int from, int count) throws IOException {
        Segment last = segments.peekLast();
        if (last == null || last.written >= SEGMENT) {
            last = new Segment(directory);
            segments.add(last);
        }
        ByteBuffer source = ByteBuffer.wrap(bytes, from, count);
        while (source.hasRemaining()) {
            last.written += last.file.write(source, last.written);
        }
        waiting += count;
        notifyAll();
    }

    /** Nothing more comes. The reader gets all that is there, and then the failure if there is one. */
    synchronized void end(IOException why) {
        ended = true;
        failure = why;
        notifyAll();
    }

    /** Reads what was written; waits for more until it ends. */
    InputStream input() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] into, int from, int count) throws IOException {
                return take(into, from, count, Long.MAX_VALUE);
            }
        };
    }

    /**
     * Reads some bytes.
     *
     * @param patienceMillis how long to wait for the first
     * @return how many; 0 when none came in time, -1 at the end
     */
    synchronized int take(byte[] into, int from, int count, long patienceMillis) throws IOException {
        awaitBytes(patienceMillis);
        if (waiting == 0) {
            if (failure != null) {
                throw new IOException(failure.getMessage(), failure);
            }
            return ended ? -1 : 0;
        }
        Segment first = segments.getFirst();
        ByteBuffer target = ByteBuffer.wrap(into, from, (int) Math.min(count, first.written - first.read));
        int taken = first.file.read(target, first.read);
        first.read += taken;
        waiting -= taken;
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

    private void awaitBytes(long patienceMillis) throws InterruptedIOException {
        long deadline = System.nanoTime() / 1_000_000 + Math.min(patienceMillis, Integer.MAX_VALUE);
        try {
            long left = Math.min(patienceMillis, Integer.MAX_VALUE);
            while (waiting == 0 && !ended && left > 0) {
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
        waiting = 0;
    }
}
