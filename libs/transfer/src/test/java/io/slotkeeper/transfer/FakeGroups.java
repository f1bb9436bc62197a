package io.slotkeeper.transfer;

import com.sun.net.httpserver.HttpServer;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.testkit.RedisServer;
import io.slotkeeper.transfer.node.DataScope;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** A coordinator that publishes the groups that a test gives it, and records the requests to change managed values. */
final class FakeGroups implements AutoCloseable {
    final List<String> declared = new CopyOnWriteArrayList<>();
    volatile String declarations = "{}";

    private final Map<String, Object> groups = new ConcurrentHashMap<>();
    private final HttpServer http;
    private long epoch;

    FakeGroups() throws IOException {
        http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        http.createContext("/", exchange -> {
            String path = exchange.getRequestURI().getPath();
            if (path.equals("/v1/declared") && exchange.getRequestMethod().equals("POST")) {
                declared.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            }
            String body = path.equals("/v1/slots") ? Json.write(Map.of("shards", groups.values())) : declarations;
            exchange.sendResponseHeaders(200, 0);
            try (OutputStream out = exchange.getResponseBody()) {
                out.write(body.getBytes(StandardCharsets.UTF_8));
            }
        });
        http.start();
    }

    void publish(String name, String state, RedisServer primary, RedisServer... replicas) {
        groups.put(
                name,
                Map.of(
                        "id",
                        name,
                        "mode",
                        "standalone",
                        "state",
                        state,
                        "epoch",
                        ++epoch,
                        "slots",
                        List.of(),
                        "primary",
                        node(primary),
                        "replicas",
                        Stream.of(replicas).map(FakeGroups::node).toList()));
    }

    private static Map<String, Object> node(RedisServer server) {
        return Map.of("id", "node-" + server.port(), "host", "127.0.0.1", "port", server.port());
    }

    CoordinatorClient client() {
        return new CoordinatorClient(
                List.of(URI.create("http://127.0.0.1:" + http.getAddress().getPort())));
    }

    DataScope select(String name) {
        return DataScope.select(client(), Optional.of(name));
    }

    @Override
    public void close() {
        http.stop(0);
    }
}
