package io.slotkeeper.client;

import java.net.URI;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * One WebSocket: joins the parts of messages, and notices when the other side has fallen silent, which no close frame tells.
 * Asks for the next part only when the last message was taken, so that a slow reader slows the sender.
 */
final class StreamConnection implements WebSocket.Listener {
    /** Far above the map of 10,000 nodes. */
    private static final int LONGEST = 64 * 1024 * 1024;

    private static final long PING_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long DOUBT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final URI coordinator;
    private final BiConsumer<StreamConnection, String> messages;
    private final StringBuilder parts = new StringBuilder();
    private final BlockingQueue<Optional<Trouble>> signals = new LinkedBlockingQueue<>();
    private volatile WebSocket socket;
    private volatile long heardAt = System.nanoTime();
    private volatile boolean delivering;
    /** When the answer to a question of {@link #doubt} was asked for; 0 when it came. */
    private volatile long doubtedAt;

    /** Calls back with whole messages, one after the other, on threads of the HTTP client. */
    StreamConnection(URI coordinator, BiConsumer<StreamConnection, String> messages) {
        this.coordinator = coordinator;
        this.messages = messages;
    }

    /**
     * Blocks until the connection has ended or fallen silent.
     *
     * @return why
     */
    Trouble awaitEnd() throws InterruptedException {
        while (true) {
            Optional<Trouble> signal = signals.poll(pollNanos(), TimeUnit.NANOSECONDS);
            if (signal != null && signal.isPresent()) {
                return signal.get();
            }
            long now = System.nanoTime();
            if (delivering) {
                heardAt = now;
            } else if (now - heardAt > SILENCE_NANOS || (doubtedAt != 0 && now - doubtedAt > DOUBT_NANOS)) {
                return ended("it has fallen silent");
            } else if (now - heardAt > PING_NANOS) {
                ping();
            }
        }
    }

    private long pollNanos() {
        return doubtedAt == 0 ? PING_NANOS / 2 : DOUBT_NANOS / 4;
    }

    /** Somebody has reason to think that news are missing: the other side must answer soon. */
    void doubt() {
        if (doubtedAt == 0) {
            doubtedAt = Math.max(1, System.nanoTime());
            signals.add(Optional.empty());
            ping();
        }
    }

    /** Closes without ado. */
    void abort() {
        end("closed here");
        WebSocket open = socket;
        if (open != null) {
            open.abort();
        }
    }

    private void ping() {
        WebSocket open = socket;
        if (open != null && !open.isOutputClosed()) {
            // A ping that cannot be sent is reported to onError as well.
            open.sendPing(ByteBuffer.allocate(0)).exceptionally(failure -> null);
        }
    }

    private void heard() {
        heardAt = System.nanoTime();
        doubtedAt = 0;
    }

    /** What it sends is of no use: ends the connection for that reason. */
    void refuse(Trouble reason) {
        signals.add(Optional.of(reason));
    }

    URI coordinator() {
        return coordinator;
    }

    private void end(String reason) {
        signals.add(Optional.of(ended(reason)));
    }

    private Trouble ended(String reason) {
        return new Trouble(coordinator, Trouble.Kind.ENDED, "the stream ended: " + reason);
    }

    @Override
    public void onOpen(WebSocket opened) {
        socket = opened;
        heard();
        opened.request(1);
    }

    @Override
    public CompletionStage<?> onText(WebSocket from, CharSequence data, boolean last) {
        heard();
        if (parts.length() + data.length() > LONGEST) {
            end("it sent a message of more than " + LONGEST + " characters");
            from.abort();
            return null;
        }
        parts.append(data);
        if (last) {
            String message = parts.toString();
            parts.setLength(0);
            deliver(message);
        }
        from.request(1);
        return null;
    }

    private void deliver(String message) {
        delivering = true;
        try {
            messages.accept(this, message);
        } finally {
            heard();
            delivering = false;
        }
    }

    @Override
    public CompletionStage<?> onPing(WebSocket from, ByteBuffer message) {
        heard();
        from.request(1);
        return null;
    }

    @Override
    public CompletionStage<?> onPong(WebSocket from, ByteBuffer message) {
        heard();
        from.request(1);
        return null;
    }

    @Override
    public CompletionStage<?> onClose(WebSocket from, int statusCode, String reason) {
        end("closed, status " + statusCode + (reason.isEmpty() ? "" : ", " + reason));
        return null;
    }

    @Override
    public void onError(WebSocket from, Throwable error) {
        end(Reasons.of(error));
    }
}
