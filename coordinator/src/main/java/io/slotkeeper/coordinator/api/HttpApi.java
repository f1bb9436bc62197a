package io.slotkeeper.coordinator.api;

import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;

/** The running HTTP interface, which serves REST and the WebSocket stream. Methods may be called from any thread. */
public final class HttpApi {
    private final Vertx vertx;
    private final String deployment;
    private final int port;

    private HttpApi(Vertx vertx, String deployment, int port) {
        this.vertx = vertx;
        this.deployment = deployment;
        this.port = port;
    }

    /**
     * Starts listening.
     *
     * @return a future that fails with an {@link IOException} if the port cannot be bound; the message names the port
     *     and the remedy
     */
    public static Future<HttpApi> start(Vertx vertx, ApiServices services, HttpApiOptions options) {
        AtomicInteger port = new AtomicInteger();
        var deployment = new DeploymentOptions().setInstances(options.eventLoops());
        return vertx.deployVerticle(() -> new HttpServerVerticle(services, options, port::set), deployment)
                .map(id -> new HttpApi(vertx, id, port.get()))
                .recover(e -> cannotListen(options.host(), options.port(), e));
    }

    static <T> Future<T> cannotListen(String host, int port, Throwable cause) {
        return Future.failedFuture(new IOException(
                "cannot listen on " + host + ":" + port + " (" + cause.getMessage()
                        + "); free that port, or choose another with --http-port",
                cause));
    }

    /** Returns the port that the interface listens on. */
    public int port() {
        return port;
    }

    /**
     * Closes all streams with a close frame, stops listening, and gives in-flight requests a few seconds to complete. A
     * second call does nothing.
     */
    public Future<Void> close() {
        return vertx.deploymentIDs().contains(deployment) ? vertx.undeploy(deployment) : Future.succeededFuture();
    }
}
