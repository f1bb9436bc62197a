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
final class CrowdVerticle extends VerticleBase {
    /** The maximum number of connections that are opened at a time. More would overflow the server's accept queue. */
    private static final int AT_ONCE = 32;

    private static final String VERSION = "\"version\":";

    private final Subscribers crowd;
    private final List<URI> coordinators;
    private final OptionalLong since;
    private final int size;
    private final Promise<Void> joined = Promise.promise();
    private WebSocketClient client;
    private int asked;
    private int open;

    CrowdVerticle(Subscribers crowd, List<URI> coordinators, OptionalLong since, int size) {
        this.crowd = crowd;
        this.coordinators = coordinators;
        this.since = since;
        this.size = size;
    }

    @Override
    public Future<?> start() {
        client = vertx.createWebSocketClient(new WebSocketClientOptions().setMaxConnections(size + AT_ONCE));
        for (int i = 0; i < AT_ONCE; i++) {
            connectNext();
        }
        if (size == 0) {
            joined.complete();
        }
        return joined.future();
    }

    private void connectNext() {
        if (asked == size) {
            return;
        }
        asked++;
        URI coordinator = coordinators.get(crowd.nextPlace() % coordinators.size());
        client.connect(new WebSocketConnectOptions()
                        .setHost(coordinator.getHost())
                        .setPort(coordinator.getPort())
                        .setURI("/v1/slots/stream" + (since.isPresent() ? "?since=" + since.getAsLong() : ""))
                        .setSubProtocols(List.of("slotkeeper.v1.json")))
                .onSuccess(this::connected)
                .onFailure(joined::tryFail);
    }

    private void connected(WebSocket socket) {
        new Member().follow(socket);
        open++;
        if (open == size) {
            joined.tryComplete();
        }
        connectNext();
    }

    /**
     * One subscriber. It parses only the version of each frame, because the system under test runs on the same machine.
     */
    private final class Member {
        private long version = since.orElse(-1);

        void follow(WebSocket socket) {
            socket.textMessageHandler(this::received);
            socket.closeHandler(closed -> crowd.fault("A subscriber was closed: " + socket.closeReason() + "."));
        }

        private void received(String frame) {
            long now = System.nanoTime();
            long next = versionOf(frame);
            if (version >= 0 && next != version + 1) {
                crowd.fault("Version " + next + " came after version " + version + ".");
            }
            version = next;
            crowd.arrived(next, now);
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
