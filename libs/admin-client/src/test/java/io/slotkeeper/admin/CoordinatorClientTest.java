package io.slotkeeper.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class CoordinatorClientTest {
    private final List<HttpServer> servers = new ArrayList<>();

    @AfterEach
    void stop() {
        servers.forEach(server -> server.stop(0));
    }

    @Test
    void aCoordinatorThatDidNotAnswerIsTriedLast() throws IOException {
        AtomicInteger attempts = new AtomicInteger();
        URI broken = serve(exchange -> {
            attempts.incrementAndGet();
            exchange.close();
        });
        URI healthy = serve(exchange -> {
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        CoordinatorClient client = new CoordinatorClient(List.of(broken, healthy));
        client.get("/v1/status");
        assertThat(attempts.getAndSet(0)).isPositive();

        client.get("/v1/status");
        client.post("/v1/pause", "{}", Duration.ofSeconds(10));

        assertThat(attempts).hasValue(0);
    }

    @Test
    void aCoordinatorWithoutALeaderIsReadOnlyIfNoneHasOne() throws IOException {
        URI cutOff = serve(exchange -> {
            exchange.getResponseHeaders().add("Slotkeeper-Leader", "none");
            respond(exchange, exchange.getRequestURI().getPath().equals("/v1/status") ? 200 : 404, "outdated");
        });
        URI current = serve(exchange -> respond(exchange, 200, "current"));
        URI dead = serve(HttpExchange::close);

        CoordinatorClient client = new CoordinatorClient(List.of(cutOff, current));
        assertThat(client.get("/v1/status")).isEqualTo("current");
        assertThat(client.get("/v1/nodes/new")).isEqualTo("current");
        assertThat(new CoordinatorClient(List.of(cutOff, dead)).get("/v1/status"))
                .isEqualTo("outdated");
    }

    @Test
    @Timeout(60)
    @Tag("full")
    void aResponseBodyThatStallsTimesOut() throws IOException {
        URI stalled = serve(exchange -> {
            exchange.sendResponseHeaders(200, 100);
            exchange.getResponseBody().write('{');
            exchange.getResponseBody().flush();
        });

        assertThatThrownBy(() -> new CoordinatorClient(List.of(stalled)).post("/v1/pause", "{}", Duration.ofSeconds(2)))
                .hasMessageContaining("no response arrived (timed out)");
    }

    private static void respond(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
        }
    }

    private URI serve(HttpHandler handler) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        servers.add(server);
        server.createContext("/", handler);
        server.start();
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }
}
