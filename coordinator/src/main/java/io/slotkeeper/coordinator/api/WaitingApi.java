package io.slotkeeper.coordinator.api;

import io.slotkeeper.bus.access.Access;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * A temporary HTTP server on the REST port, used while a coordinator waits for the rest of its group. The server passes
 * the liveness check, and answers every other request with the reason for waiting. It is closed before {@link HttpApi}
 * binds the port. Methods may be called from any thread.
 */
public final class WaitingApi {
    private static final long POLL_MILLIS = 10;
    private static final int POLLS = 500;

    private final Vertx vertx;
    private final InetSocketAddress address;
    private final HttpServer server;
    private final AtomicReference<Future<Void>> closed = new AtomicReference<>();

    private WaitingApi(Vertx vertx, InetSocketAddress address, HttpServer server) {
        this.vertx = vertx;
        this.address = address;
        this.server = server;
    }

    /**
     * Starts listening.
     *
     * @param waitingFor supplies the reason for waiting; called for every request
     * @return a future that fails with an {@link IOException} if the port cannot be bound; the message names the port
     *     and the remedy
     */
    public static Future<WaitingApi> start(
            Vertx vertx, Access access, String host, int port, Supplier<String> waitingFor) {
        HttpServerOptions http = new HttpServerOptions().setHost(host).setPort(port);
        access.secure(http);
        return vertx.createHttpServer(http)
                .requestHandler(HttpRoutes.waitingRouter(vertx, waitingFor))
                .listen()
                .map(server -> new WaitingApi(vertx, new InetSocketAddress(host, port), server))
                .recover(e -> HttpApi.cannotListen(host, port, "--http-port", e));
    }

    /**
     * Stops listening. A second call does nothing.
     *
     * @return a future that completes when another server can bind the port
     */
    public Future<Void> close() {
        Promise<Void> promise = Promise.promise();
        if (closed.compareAndSet(null, promise.future())) {
            server.close().compose(v -> awaitFreePort(POLLS)).onComplete(promise);
        }
        return closed.get();
    }

    /**
     * Waits until the port is free. The JVM releases the port only at the event loop's next select, which can be after
     * the server has reported itself closed. If the wait times out, the next server reports the bind error.
     */
    private Future<Void> awaitFreePort(int polls) {
        if (polls == 0 || isFree()) {
            return Future.succeededFuture();
        }
        return vertx.timer(POLL_MILLIS, TimeUnit.MILLISECONDS).compose(v -> awaitFreePort(polls - 1));
    }

    private boolean isFree() {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(address);
            return true;
        } catch (IOException e) {
            // A bind failure means that the port is still in use.
            return false;
        }
    }
}
