package io.slotkeeper.cli.output;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import ch.qos.logback.core.encoder.Encoder;
import java.nio.charset.Charset;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Writes log lines on a thread of its own. A write to a pipe blocks while its reader is stuck, and would stop the event loop that
 * renews leases and fences the node.
 *
 * <p>An event loop does not wait for its lines, except for errors. Other threads wait briefly, so that their lines keep their place
 * among the command's other output, and are written before the process exits. No thread waits while the output is stalled. Lines
 * beyond the buffer are dropped and counted.
 */
final class LogWriter extends UnsynchronizedAppenderBase<ILoggingEvent> {
    private static final int MAX_BUFFERED_BYTES = 1 << 20;
    private static final long WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Encoder<ILoggingEvent> encoder;
    private final Consumer<byte[]> output;
    private final Queue<byte[]> lines = new ArrayDeque<>();
    private int bufferedBytes;
    private long queued;
    private long written;
    private long dropped;
    private boolean stalled;

    /** @param output may block */
    LogWriter(Encoder<ILoggingEvent> encoder, Consumer<byte[]> output) {
        this.encoder = encoder;
        this.output = output;
    }

    @Override
    protected void append(ILoggingEvent event) {
        boolean onEventLoop = Thread.currentThread().getName().startsWith("vert.x-eventloop");
        add(encoder.encode(event), !onEventLoop || event.getLevel().isGreaterOrEqual(Level.ERROR));
    }

    private synchronized void add(byte[] line, boolean waits) {
        if (bufferedBytes > MAX_BUFFERED_BYTES) {
            dropped++;
            return;
        }
        if (queued == 0) {
            Thread thread = new Thread(this::writeAll, "log-writer");
            thread.setDaemon(true);
            thread.start();
        }
        enqueue(line);
        if (waits && !stalled) {
            awaitWritten(queued);
        }
    }

    private synchronized void enqueue(byte[] line) {
        lines.add(line);
        bufferedBytes += line.length;
        queued++;
        notifyAll();
    }

    private synchronized void awaitWritten(long number) {
        long deadline = System.nanoTime() + WAIT_NANOS;
        try {
            while (written < number && !stalled) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
                stalled = written < number && System.nanoTime() - deadline >= 0;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void writeAll() {
        try {
            while (true) {
                byte[] line = take();
                output.accept(line);
                onWritten(line);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized byte[] take() throws InterruptedException {
        while (lines.isEmpty()) {
            wait();
        }
        return lines.remove();
    }

    private synchronized void onWritten(byte[] line) {
        written++;
        bufferedBytes -= line.length;
        if (lines.isEmpty()) {
            stalled = false;
            if (dropped > 0) {
                enqueue(("Dropped " + dropped + " log lines, because standard error was not read."
                                + System.lineSeparator())
                        .getBytes(Charset.defaultCharset()));
                dropped = 0;
            }
        }
        notifyAll();
    }
}
