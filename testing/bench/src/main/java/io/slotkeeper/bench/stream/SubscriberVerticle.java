package io.slotkeeper.bench.stream;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketClientOptions;
import io.vertx.core.http.WebSocketConnectOptions;
import java.net.URI;
import java.util.List;
import java.util.OptionalLong;

/** Runs one event loop's share of the subscribers. */
final class SubscriberVerticle extends VerticleBase {
    /** The maximum number of connections that are opened at a time. More would overflow the server's accept queue. */
    private static final int MAX_PENDING_CONNECTS = 32;

    private static final String VERSION = "\"version\":";

    private final Subscribers subscribers;
    private final List<URI> coordinators;
    private final OptionalLong since;
    private final int size;
    private final Promise<Void> joined = Promise.promise();
    private WebSocketClient client;
    private int requested;
    private int open;

    SubscriberVerticle(Subscribers subscribers, List<URI> coordinators, OptionalLong since, int size) {
        this.subscribers = subscribers;
        this.coordinators = coordinators;
        this.since = since;
        this.size = size;
    }

    @Override
    public Future<?> start() {
        client = vertx.createWebSocketClient(
                new WebSocketClientOptions().setMaxConnections(size + MAX_PENDING_CONNECTS));
        for (int i = 0; i < MAX_PENDING_CONNECTS; i++) {
            connectNext();
        }
        if (size == 0) {
            joined.complete();
        }
        return joined.future();
    }

    private void connectNext() {
        if (requested == size) {
            return;
        }
        requested++;
        URI coordinator = coordinators.get(subscribers.nextIndex() % coordinators.size());
        client.connect(new WebSocketConnectOptions()
                        .setHost(coordinator.getHost())
                        .setPort(coordinator.getPort())
                        .setURI("/v1/slots/stream" + (since.isPresent() ? "?since=" + since.getAsLong() : ""))
                        .setSubProtocols(List.of("slotkeeper.v1.json")))
                .onSuccess(this::connected)
                .onFailure(joined::tryFail);
    }

    private void connected(WebSocket socket) {
        new Subscriber().follow(socket);
        open++;
        if (open == size) {
            joined.tryComplete();
        }
        connectNext();
    }

    /**
     * One subscriber. It parses only the version of each frame, because the system under test runs on the same machine.
     */
    private final class Subscriber {
        private long version = since.orElse(-1);

        void follow(WebSocket socket) {
            socket.textMessageHandler(this::received);
            socket.closeHandler(
                    closed -> subscribers.addFault("A subscriber was closed: " + socket.closeReason() + "."));
        }

        private void received(String frame) {
            long now = System.nanoTime();
            long next = versionOf(frame);
            if (version >= 0 && next != version + 1) {
                subscribers.addFault("Version " + next + " came after version " + version + ".");
            }
            version = next;
            subscribers.onArrival(next, now);
        }
    }

    private static long versionOf(String frame) {
        int from = frame.indexOf(VERSION) + VERSION.length();
        int to = from;
        while (to < frame.length() && Character.isDigit(frame.charAt(to))) {
            to++;
        }
        return Long.parseLong(frame, from, to, 10);
    }
}
