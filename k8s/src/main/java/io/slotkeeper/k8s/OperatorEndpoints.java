package io.slotkeeper.k8s;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Timer;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Records the metrics of the Kubernetes operator itself, and serves {@code /metrics} and the health endpoints.
 * {@code /health/live} succeeds while the process runs. {@code /health/ready} succeeds while all its watches of the API
 * server are healthy. Thread-safe.
 */
final class OperatorEndpoints implements Metrics, AutoCloseable {
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final Optional<HttpServer> server;

    /**
     * Binds the port, unless it is 0. Requests are not answered until {@link #start} is called.
     *
     * @throws IllegalStateException if the port is in use
     */
    OperatorEndpoints(int port, BooleanSupplier leads, BooleanSupplier watchesHealthy) {
        Gauge.builder("slotkeeper.operator.leader", () -> leads.getAsBoolean() ? 1 : 0)
                .description("1 if this instance reconciles the resources")
                .register(registry);
        Gauge.builder("slotkeeper.operator.watches.healthy", () -> watchesHealthy.getAsBoolean() ? 1 : 0)
                .description("1 if all watches of the API server are running")
                .register(registry);
        this.server = port == 0 ? Optional.empty() : Optional.of(bind(port, watchesHealthy));
    }

    private HttpServer bind(int port, BooleanSupplier ready) {
        try {
            HttpServer http = HttpServer.create(new InetSocketAddress(port), 0);
            http.createContext("/health/live", exchange -> respond(exchange, true));
            http.createContext("/health/ready", exchange -> respond(exchange, ready.getAsBoolean()));
            http.createContext("/metrics", exchange -> {
                exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4; charset=utf-8");
                respond(exchange, 200, registry.scrape());
            });
            return http;
        } catch (IOException e) {
            throw new IllegalStateException(
                    "cannot listen on HTTP port " + port + " (" + e.getMessage()
                            + "); choose another port with --http-port",
                    e);
        }
    }

    void start() {
        server.ifPresent(HttpServer::start);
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
    public <T> T timeControllerExecution(ControllerExecution<T> execution) throws Exception {
        Timer.Sample sample = Timer.start(registry);
        String result = "error";
        try {
            T control = execution.execute();
            result = "success";
            return control;
        } finally {
            sample.stop(Timer.builder("slotkeeper.operator.reconciliation")
                    .description("Duration of reconciliations")
                    .tags("controller", execution.controllerName(), "result", result)
                    .register(registry));
        }
    }

    @Override
    public void close() {
        server.ifPresent(http -> http.stop(0));
    }
}
