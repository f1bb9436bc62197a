package io.slotkeeper.coordinator.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.slotkeeper.core.overview.ClusterOverview;
import io.slotkeeper.core.overview.NodeStatus;
import io.slotkeeper.core.protocol.NodeLoad;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.raftlog.HistoryEntry;
import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.zip.CRC32C;

/**
 * Serves the data that the dashboard polls every two seconds. The response is {@code /v1/status} split into three
 * parts, which keeps polling cheap for large clusters:
 *
 * <ul>
 *   <li>The cluster summary is always sent.
 *   <li>Shards and nodes are omitted if the query parameter {@code known} matches their current {@code digest}.
 *   <li>Node metrics are always sent, as one array per metric in node order.
 * </ul>
 *
 * <p>All requests within {@link #CACHE_NANOS} share one snapshot, unless the slot map or the history has changed. An
 * instance is confined to one event loop.
 */
final class DashboardState {
    private static final long CACHE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** The node fields that the digest covers. The other fields change constantly, or only describe values that do. */
    private static final List<String> NODE_FIELDS = List.of(
            "id",
            "host",
            "port",
            "zone",
            "agent",
            "shard",
            "role",
            "process",
            "agentAlive",
            "drained",
            "priority",
            "serverVersion",
            "group",
            "sentinels",
            "note");

    private static final List<String> LOAD_METRICS = List.of(
            NodeLoad.OPERATIONS_PER_SECOND,
            NodeLoad.MEMORY_BYTES,
            NodeLoad.MEMORY_LIMIT_BYTES,
            NodeLoad.CLIENTS,
            NodeLoad.EVICTIONS_PER_SECOND,
            NodeLoad.SLOWEST_ANSWER_MICROS);

    /** The shard fields that the digest covers. The dashboard gets the other fields from the slot map stream. */
    private static final List<String> SHARD_FIELDS =
            List.of("id", "refusal", "leaseMillis", "silenceMillis", "findings");

    private final ApiServices services;
    private final CoordinatorOperations operations;
    private long version = -1;
    private long entry = -1;
    private long cachedAtNanos;
    private Future<Snapshot> cached = Future.failedFuture("no snapshot has been requested yet");

    /** A snapshot of the cluster status, serialized once and shared by all requests. */
    private record Snapshot(
            ClusterOverview overview, String digest, RawValue shards, RawValue nodes, RawValue metrics) {}

    DashboardState(ApiServices services) {
        this.services = services;
        this.operations = services.operations();
    }

    Future<JsonNode> read(RoutingContext ctx) {
        String known = ctx.queryParams().get("known");
        return snapshot().map(snapshot -> {
            ObjectNode json = ApiJson.addMembers(ApiJson.summary(operations, snapshot.overview), services, ctx);
            json.put("lastEntry", lastEntry()).put("digest", snapshot.digest);
            if (!snapshot.digest.equals(known)) {
                json.putRawValue("shards", snapshot.shards);
                json.putRawValue("nodes", snapshot.nodes);
            }
            json.putRawValue("figures", snapshot.metrics);
            return json;
        });
    }

    /**
     * Returns the sequence number of the newest history event. While it is unchanged, the dashboard does not need to
     * reload the history or idle operations.
     */
    private long lastEntry() {
        List<HistoryEntry> history = operations.state().history();
        return history.isEmpty() ? 0 : history.getLast().sequence();
    }

    private Future<Snapshot> snapshot() {
        long now = System.nanoTime();
        long versionNow = operations.state().map().version();
        long entryNow = lastEntry();
        boolean cacheValid =
                version == versionNow && entry == entryNow && now - cachedAtNanos < CACHE_NANOS && !cached.failed();
        if (!cacheValid) {
            version = versionNow;
            entry = entryNow;
            cachedAtNanos = now;
            cached = operations.status().map(this::buildSnapshot);
        }
        return cached;
    }

    private Snapshot buildSnapshot(ClusterOverview overview) {
        ArrayNode nodes = ApiJson.nodes(overview.nodes(), services);
        nodes.forEach(node -> ((ObjectNode) node).retain(NODE_FIELDS));
        ArrayNode shards = ApiJson.shards(operations.state(), overview);
        shards.forEach(shard -> ((ObjectNode) shard).retain(SHARD_FIELDS));
        String shardsText = text(shards);
        String nodesText = text(nodes);
        CRC32C digest = new CRC32C();
        digest.update(shardsText.getBytes(StandardCharsets.UTF_8));
        digest.update(nodesText.getBytes(StandardCharsets.UTF_8));
        return new Snapshot(
                overview,
                Long.toHexString(digest.getValue()) + "-" + (shardsText.length() + nodesText.length()),
                new RawValue(shardsText),
                new RawValue(nodesText),
                new RawValue(text(metrics(overview.nodes()))));
    }

    private ObjectNode metrics(List<NodeStatus> nodes) {
        ObjectNode json = ApiJson.object();
        column(
                json,
                "keys",
                nodes,
                node -> node.reportedState().map(ReportedNodeState::keys).orElse(-1L));
        column(json, "lagBytes", nodes, NodeStatus::lagBytes);
        List<Optional<NodeLoad>> loads =
                nodes.stream().map(node -> operations.load().of(node.agent())).toList();
        for (String name : LOAD_METRICS) {
            column(
                    json,
                    name,
                    loads,
                    load -> load.map(nodeLoad -> nodeLoad.stats().get(name)).orElse(-1L));
        }
        return json;
    }

    /** Adds one array of values. An unknown value is -1. */
    private static <T> void column(ObjectNode json, String name, List<T> rows, ToLongFunction<T> value) {
        ArrayNode column = json.putArray(name);
        rows.forEach(row -> column.add(value.applyAsLong(row)));
    }

    private static String text(JsonNode json) {
        return Responses.bytes(json).toString(StandardCharsets.UTF_8);
    }
}
