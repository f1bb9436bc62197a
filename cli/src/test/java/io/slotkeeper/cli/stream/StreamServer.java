package io.slotkeeper.cli.stream;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.ServerWebSocket;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A real WebSocket server for the slot map stream. The test decides which frames each connection receives. */
final class StreamServer implements AutoCloseable {
    private final Vertx vertx = Vertx.vertx();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final BlockingQueue<ServerWebSocket> sockets = new LinkedBlockingQueue<>();
    private final HttpServer server;

    StreamServer() {
        this(0);
    }

    StreamServer(int port) {
        HttpServerOptions options = new HttpServerOptions()
                .setHost("127.0.0.1")
                .setPort(port)
                .addWebSocketSubProtocol("slotkeeper.v1.json");
        server = vertx.createHttpServer(options)
                .webSocketHandler(socket -> {
                    requests.add(socket.uri() + " " + socket.subProtocol());
                    sockets.add(socket);
                })
                .listen()
                .toCompletionStage()
                .toCompletableFuture()
                .orTimeout(10, TimeUnit.SECONDS)
                .join();
    }

    int port() {
        return server.actualPort();
    }

    /** Returns the path, query and subprotocol of every connection. */
    List<String> requests() {
        return requests;
    }

    /** Waits for the next connection and returns it. */
    ServerWebSocket next() throws InterruptedException, TimeoutException {
        ServerWebSocket socket = sockets.poll(10, TimeUnit.SECONDS);
        if (socket == null) {
            throw new TimeoutException("no client connected within 10 s");
        }
        return socket;
    }

    @Override
    public void close() {
        vertx.close()
                .toCompletionStage()
                .toCompletableFuture()
                .orTimeout(10, TimeUnit.SECONDS)
                .join();
    }
}
