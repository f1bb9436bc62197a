package io.slotkeeper.procedures.roll;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.slotkeeper.admin.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * A coordinator with drains and switchovers. A command restarts a node by appending its name to a file. Node IDs are
 * the agents' names.
 */
final class FakeCluster implements AutoCloseable {
    private final ObjectNode status = JsonNodeFactory.instance.objectNode();
    private final ArrayNode nodes = status.putArray("nodes");
    private final ArrayNode shards = status.putArray("shards");
    private final List<String> events = new ArrayList<>();
    private final Path restarts;
    private final HttpServer server;
    private int restartsSeen;
    private Consumer<String> afterRestart = name -> {};
    private Runnable afterDrain = () -> {};
    private String electionCause = "SWITCHOVER_REQUESTED";
    private String refusal = "";

    FakeCluster(Path restarts) throws IOException {
        this.restarts = Files.createFile(restarts);
        status.put("clusterId", "c").put("leader", "c1").put("ready", true).put("phase", "active");
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
    }

    /** Returns a healthy node on a host of its own. */
    static ObjectNode healthyNode(String name, String shard, String role) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("id", name)
                .put("agent", name)
                .put("host", name + ".invalid")
                .put("port", 6379)
                .put("shard", shard)
                .put("role", role)
                .put("process", "up")
                .put("problem", "NONE")
                .put("agentAlive", true)
                .put("linkUp", true)
                .put("synced", true)
                .put("runId", "first");
    }

    synchronized ObjectNode addShard(String id, String primary, String... replicas) {
        nodes.add(healthyNode(primary, id, "primary"));
        List.of(replicas).forEach(replica -> nodes.add(healthyNode(replica, id, "replica")));
        return shards.addObject().put("id", id).put("state", "active");
    }

    synchronized void addSpare(String name) {
        nodes.add(healthyNode(name, null, "spare"));
    }

    synchronized ObjectNode status() {
        return status;
    }

    synchronized ObjectNode node(String name) {
        return (ObjectNode) Json.elements(nodes)
                .filter(node -> node.path("id").asText().equals(name))
                .findFirst()
                .orElseThrow();
    }

    synchronized void afterRestart(Consumer<String> action) {
        afterRestart = action;
    }

    synchronized void afterDrain(Runnable action) {
        afterDrain = action;
    }

    synchronized void refuseDrains(String code) {
        refusal = code;
    }

    /** Replaces a primary by the first replica of its shard. */
    synchronized void replace(String primary, String cause) {
        ObjectNode former = node(primary);
        JsonNode successor = Json.elements(nodes)
                .filter(node -> !node.equals(former) && node.path("shard").equals(former.path("shard")))
                .findFirst()
                .orElseThrow();
        ((ObjectNode) successor).put("role", "primary");
        former.put("role", "replica");
        electionCause = cause;
    }

    /** Returns the drains, undone drains and restarts so far. */
    synchronized List<String> events() {
        return List.copyOf(events);
    }

    List<String> restarted() {
        try {
            return Files.readAllLines(restarts);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    URI url() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    private synchronized void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            applyRestarts();
            String[] path = exchange.getRequestURI().getPath().split("/", -1);
            boolean refused = path[2].equals("nodes") && !refusal.isEmpty();
            String body = refused
                    ? "{\"code\":\"" + refusal + "\",\"detail\":\"refused\"}"
                    : switch (path[2]) {
                        case "status" -> status.toString();
                        case "history" ->
                            "{\"history\":[{\"event\":\"PRIMARY_ELECTED\",\"shard\":\"s2\",\"code\":\"" + electionCause
                                    + "\"}]}";
                        default ->
                            drain(
                                    path[3],
                                    new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
                    };
            byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Connection", "close");
            exchange.sendResponseHeaders(refused ? 409 : 200, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    private String drain(String name, String request) {
        boolean undo = Json.parse(request).path("undo").asBoolean();
        events.add((undo ? "undrain " : "drain ") + name);
        if (!undo && new RollNode(node(name)).isPrimary()) {
            replace(name, "SWITCHOVER_REQUESTED");
        }
        node(name).put("drained", !undo);
        afterDrain.run();
        return "{\"text\":\"Done.\"}";
    }

    private void applyRestarts() {
        List<String> names = restarted();
        for (; restartsSeen < names.size(); restartsSeen++) {
            String name = names.get(restartsSeen);
            events.add("restart " + name);
            node(name).put("runId", "run" + restartsSeen).put("drained", false);
            afterRestart.accept(name);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
