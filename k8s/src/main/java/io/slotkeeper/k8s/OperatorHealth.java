package io.slotkeeper.k8s;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Serves {@code /metrics} and the health endpoints of the Kubernetes operator. {@code /health/live} succeeds while the process runs.
 * {@code /health/ready} succeeds while all its watches of the API server are healthy.
 */
final class OperatorHealth implements AutoCloseable {
    private final HttpServer server;

    /**
     * Binds the port. Requests are not answered until {@link #start} is called.
     *
     * @throws IllegalStateException if the port is in use
     */
    OperatorHealth(int port, BooleanSupplier ready, Supplier<String> metrics) {
        try {
            server = HttpServer.create(new InetSocketAddress(port), 0);
        } catch (IOException e) {
            throw new IllegalStateException(
                    "cannot listen on HTTP port " + port + " (" + e.getMessage()
                            + "); choose another port with --http-port",
                    e);
        }
        server.createContext("/health/live", exchange -> respond(exchange, true));
        server.createContext("/health/ready", exchange -> respond(exchange, ready.getAsBoolean()));
        server.createContext("/metrics", exchange -> {
            exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4; charset=utf-8");
            respond(exchange, 200, metrics.get());
        });
    }

    void start() {
        server.start();
    }

    private static void respond(HttpExchange exchange, boolean healthy) throws IOException {
        respond(
                exchange,
                healthy ? 200 : 503,
                healthy ? "ok\n" : "a watch of the API server has not started or has failed\n");
    }

    private static void respond(HttpExchange exchange, int status, String text) throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        try (exchange) {
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
