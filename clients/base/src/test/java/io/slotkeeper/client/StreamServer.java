package io.slotkeeper.client;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.ServerWebSocket;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Serves a coordinator's slot map stream over a real WebSocket server. The test decides what each connection receives.
 */
final class StreamServer implements AutoCloseable {
    private final Vertx vertx = Vertx.vertx();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final BlockingQueue<ServerWebSocket> sockets = new LinkedBlockingQueue<>();
    private final HttpServer server;
    private volatile String map = "";
    private volatile boolean halfOfMap;
    private volatile String token = "";
    private volatile Context context;
    private final CountDownLatch closing = new CountDownLatch(1);

    StreamServer() {
        this(0);
    }

    StreamServer(int port) {
        HttpServerOptions options = new HttpServerOptions()
                .setHost("127.0.0.1")
                .setPort(port)
                .addWebSocketSubProtocol("slotkeeper.v1.json");
        server = vertx.createHttpServer(options)
                .requestHandler(this::respond)
                .listen()
                .toCompletionStage()
                .toCompletableFuture()
                .orTimeout(10, TimeUnit.SECONDS)
                .join();
    }

    private void respond(HttpServerRequest request) {
        context = Vertx.currentContext();
        if (!token.isEmpty() && !("Bearer " + token).equals(request.getHeader("Authorization"))) {
            request.response().setStatusCode(401).end();
        } else if (halfOfMap) {
            request.response().setChunked(true).write(map.substring(map.length() / 2));
        } else if (request.path().equals("/v1/slots")) {
            request.response().setStatusCode(map.isEmpty() ? 404 : 200).end(map);
        } else {
            requests.add(request.uri());
            request.toWebSocket().onSuccess(sockets::add);
        }
    }

    /** Sets the response of {@code /v1/slots}, which the client requests before it resumes. */
    StreamServer serving(String snapshot) {
        map = snapshot;
        return this;
    }

    /** Makes {@code /v1/slots} send half of the snapshot and never complete the response. */
    StreamServer servingHalfOf(String snapshot) {
        halfOfMap = true;
        return serving(snapshot);
    }

    StreamServer requiringToken(String secret) {
        token = secret;
        return this;
    }

    /** Stops responding, even to pings, but keeps the connections open. */
    void stall() throws InterruptedException {
        CountDownLatch stalled = new CountDownLatch(1);
        context.runOnContext(none -> {
            stalled.countDown();
            try {
                closing.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        // Wait until the event loop is blocked, because earlier requests still get a response.
        stalled.await();
    }

    String address() {
        return "http://127.0.0.1:" + port();
    }

    int port() {
        return server.actualPort();
    }

    /** Returns the path and query of every stream connection. */
    List<String> requests() {
        return requests;
    }

    /** Waits for the next connection and returns it. */
    ServerWebSocket next() throws InterruptedException, TimeoutException {
        ServerWebSocket socket = sockets.poll(20, TimeUnit.SECONDS);
        if (socket == null) {
            throw new TimeoutException("no client connected within 20 s");
        }
        return socket;
    }

    @Override
    public void close() {
        closing.countDown();
        vertx.close()
                .toCompletionStage()
                .toCompletableFuture()
                .orTimeout(10, TimeUnit.SECONDS)
                .join();
    }
}
