package io.slotkeeper.transfer.node;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Gives the writes to a socket a timeout. {@code SO_TIMEOUT} covers only reads: a write to a host that drops packets blocks for about 15 minutes
 * once the send buffer is full. Used by one thread at a time.
 */
final class TimedOutput extends OutputStream {
    /** The timeout applies to each chunk, so a large value on a slow link does not run into it. */
    private static final int CHUNK = 1 << 16;

    private static final ScheduledThreadPoolExecutor TIMER = timer();

    private final OutputStream out;
    private final Closeable socket;
    private final int timeoutMillis;
    private volatile boolean expired;

    /** @param socket the TCP socket below {@code out}; closing a TLS socket would wait for the blocked write */
    TimedOutput(OutputStream out, Closeable socket, int timeoutMillis) {
        this.out = out;
        this.socket = socket;
        this.timeoutMillis = timeoutMillis;
    }

    private static ScheduledThreadPoolExecutor timer() {
        ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().name("write-timeouts").daemon().factory());
        timer.setRemoveOnCancelPolicy(true);
        return timer;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        for (int done = 0; done < length; done += Math.min(CHUNK, length - done)) {
            Future<Void> timeout = TIMER.schedule(this::expire, timeoutMillis, TimeUnit.MILLISECONDS);
            try {
                out.write(bytes, offset + done, Math.min(CHUNK, length - done));
            } catch (IOException e) {
                throw expired ? new SocketTimeoutException("Write timed out after " + timeoutMillis + " ms") : e;
            } finally {
                timeout.cancel(false);
            }
        }
    }

    @Override
    public void flush() throws IOException {
        out.flush();
    }

    private Void expire() throws IOException {
        expired = true;
        socket.close();
        return null;
    }
}
