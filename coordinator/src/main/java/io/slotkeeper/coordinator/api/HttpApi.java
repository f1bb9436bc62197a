package io.slotkeeper.coordinator.api;

import io.slotkeeper.coordinator.publish.SubscriberGroup;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;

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
     * @param port 0 selects any free port
     * @param eventLoops the number of event loops that share the connections
     * @return a future that fails with an {@link IOException} if the port cannot be bound; the message names the port
     *     and the remedy
     */
    public static Future<HttpApi> start(Vertx vertx, ApiServices services, String host, int port, int eventLoops) {
        AtomicInteger bound = new AtomicInteger();
        var deployment = new DeploymentOptions().setInstances(eventLoops);
        return vertx.deployVerticle(() -> new HttpServerVerticle(services, host, port, bound::set), deployment)
                .map(id -> new HttpApi(vertx, id, bound.get()))
                .recover(e -> cannotListen(host, port, "--http-port", e));
    }

    static <T> Future<T> cannotListen(String host, int port, String flag, Throwable cause) {
        return Future.failedFuture(new IOException(
                "cannot listen on " + host + ":" + port + " (" + cause.getMessage()
                        + "); free that port, or choose another with " + flag,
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

    /** Runs the HTTP interface on one event loop. */
    private static final class HttpServerVerticle extends VerticleBase {
        /**
         * The number of bytes that the kernel may buffer for a client that does not read. Without a limit, the buffer would
         * grow to megabytes per slow reader and bypass the publisher's own limit.
         */
        private static final int SEND_BUFFER_BYTES = 32 * 1024;

        private static final int IDLE_SECONDS = 90;

        /**
         * The time that in-flight requests get to complete at shutdown. One of them may have caused the shutdown: the
         * request to remove this coordinator from its group.
         */
        private static final int GRACE_SECONDS = 3;

        private final ApiServices services;
        private final String host;
        private final int port;
        private final IntConsumer listening;
        private HttpServer server;
        private SubscriberGroup group;

        HttpServerVerticle(ApiServices services, String host, int port, IntConsumer listening) {
            this.services = services;
            this.host = host;
            this.port = port;
            this.listening = listening;
        }

        @Override
        public Future<?> start() {
            group = services.publisher().openGroup(context);
            server = vertx.createHttpServer(serverOptions());
            return server.requestHandler(
                            HttpRoutes.router(vertx, services, host, HttpRoutes.endpoints(services, group)))
                    .listen(address())
                    .onSuccess(s -> listening.accept(s.actualPort()))
                    .onFailure(e -> services.publisher().closeGroup(group));
        }

        /** With port 0, each instance of this verticle would get its own. */
        private SocketAddress address() {
            return port == 0 ? SocketAddress.sharedRandomPort(1, host) : SocketAddress.inetSocketAddress(port, host);
        }

        private HttpServerOptions serverOptions() {
            HttpServerOptions http = new HttpServerOptions()
                    .setHttp2ClearTextEnabled(false)
                    .setPerMessageWebSocketCompressionSupported(false)
                    .setPerFrameWebSocketCompressionSupported(false)
                    .addWebSocketSubProtocol(SlotEndpoints.SUBPROTOCOL);
            services.access().secure(http);
            http.setIdleTimeout(IDLE_SECONDS).setIdleTimeoutUnit(TimeUnit.SECONDS);
            http.setSendBufferSize(SEND_BUFFER_BYTES).setTcpNoDelay(true);
            return http;
        }

        @Override
        public Future<?> stop() {
            services.publisher().closeGroup(group);
            return server.shutdown(GRACE_SECONDS, TimeUnit.SECONDS);
        }
    }
}
