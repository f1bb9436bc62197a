package io.slotkeeper.client;

import java.net.URI;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * One WebSocket connection to a coordinator. It reassembles fragmented messages, and uses pings to detect a coordinator
 * that has stopped responding without closing the connection.
 *
 * <p>The next fragment is requested only after the previous message has been processed, so a slow reader applies
 * backpressure to the sender.
 */
final class StreamConnection implements WebSocket.Listener {
    /** The maximum message length, far above the size of a map with 10,000 nodes. */
    private static final int MAX_MESSAGE_CHARS = 64 * 1024 * 1024;

    private static final long PING_AFTER_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long IDLE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long LIVENESS_CHECK_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final URI coordinator;
    private final MapCurrency currency;
    private final BiConsumer<StreamConnection, String> messages;
    private final StringBuilder fragments = new StringBuilder();
    private final BlockingQueue<Optional<Trouble>> signals = new LinkedBlockingQueue<>();
    private volatile WebSocket socket;
    private volatile long lastReceivedNanos = System.nanoTime();
    private volatile boolean delivering;
    /** When {@link #checkLiveness} sent its ping; 0 if no such ping is outstanding. */
    private volatile long livenessCheckNanos;

    /**
     * Creates a connection that passes complete messages to the callback, one at a time, on threads of the HTTP client.
     */
    StreamConnection(URI coordinator, MapCurrency currency, BiConsumer<StreamConnection, String> messages) {
        this.currency = currency;
        this.coordinator = coordinator;
        this.messages = messages;
    }

    /**
     * Blocks until the connection has closed or stopped responding.
     *
     * @return the reason
     */
    Trouble awaitEnd() throws InterruptedException {
        currency.onConnected();
        while (true) {
            currency.nextQuestion().ifPresent(this::ping);
            Optional<Trouble> signal = signals.poll(pollNanos(), TimeUnit.NANOSECONDS);
            if (signal != null && signal.isPresent()) {
                return signal.get();
            }
            long now = System.nanoTime();
            if (delivering) {
                lastReceivedNanos = now;
            } else if (now - lastReceivedNanos > IDLE_TIMEOUT_NANOS
                    || (livenessCheckNanos != 0 && now - livenessCheckNanos > LIVENESS_CHECK_TIMEOUT_NANOS)) {
                return ended("the coordinator stopped responding");
            } else if (currency.isUnanswered()) {
                return ended("the coordinator cannot confirm that its slot map is current");
            } else if (now - lastReceivedNanos > PING_AFTER_NANOS) {
                ping();
            }
        }
    }

    private long pollNanos() {
        return livenessCheckNanos == 0 && !currency.isTracked()
                ? PING_AFTER_NANOS / 2
                : LIVENESS_CHECK_TIMEOUT_NANOS / 4;
    }

    /** Pings the coordinator with a short timeout, because an update seems to be missing. */
    void checkLiveness() {
        if (livenessCheckNanos == 0) {
            livenessCheckNanos = Math.max(1, System.nanoTime());
            signals.add(Optional.empty());
            ping();
        }
    }

    /** Closes the connection immediately, without a close handshake. */
    void abort() {
        end("closed by the client");
        WebSocket open = socket;
        if (open != null) {
            open.abort();
        }
    }

    /** Makes {@link #awaitEnd} check at once whether a ping is due. */
    void wakeUp() {
        signals.add(Optional.empty());
    }

    private void ping() {
        ping("");
    }

    private void ping(String payload) {
        WebSocket open = socket;
        if (open != null && !open.isOutputClosed()) {
            // Ignore the failure here, because onError reports it too.
            open.sendPing(StandardCharsets.US_ASCII.encode(payload)).exceptionally(failure -> null);
        }
    }

    private void onActivity() {
        lastReceivedNanos = System.nanoTime();
        livenessCheckNanos = 0;
    }

    /** Ends the connection because the coordinator's frames are unusable. */
    void reject(Trouble reason) {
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
        onActivity();
        opened.request(1);
    }

    @Override
    public CompletionStage<?> onText(WebSocket from, CharSequence data, boolean last) {
        onActivity();
        if (fragments.length() + data.length() > MAX_MESSAGE_CHARS) {
            end("the coordinator sent a message of more than " + MAX_MESSAGE_CHARS + " characters");
            from.abort();
            return null;
        }
        fragments.append(data);
        if (last) {
            String message = fragments.toString();
            fragments.setLength(0);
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
            onActivity();
            delivering = false;
        }
    }

    @Override
    public CompletionStage<?> onPing(WebSocket from, ByteBuffer message) {
        onActivity();
        from.request(1);
        return null;
    }

    @Override
    public CompletionStage<?> onPong(WebSocket from, ByteBuffer message) {
        onActivity();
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
        end(CoordinatorLink.explain(error));
    }
}
