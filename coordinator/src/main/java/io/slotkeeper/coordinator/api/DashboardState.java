package io.slotkeeper.coordinator.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.slotkeeper.coordinator.membership.MemberStates;
import io.slotkeeper.core.overview.ClusterOverview;
import io.slotkeeper.core.overview.NodeStatus;
import io.slotkeeper.core.protocol.NodeLoad;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.record.HistoryEntry;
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
 * <p>All requests within {@link #LASTS_NANOS} share one snapshot, unless the slot map or the history has changed. An
 * instance is confined to one event loop.
 */
final class DashboardState {
    private static final long LASTS_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** The node fields that the digest covers. The other fields change constantly, or only describe values that do. */
    private static final List<String> OF_NODES = List.of(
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
            "serverVersion",
            "note");

    private static final List<String> LOADS = List.of(
            NodeLoad.OPERATIONS_PER_SECOND,
            NodeLoad.MEMORY_BYTES,
            NodeLoad.MEMORY_LIMIT_BYTES,
            NodeLoad.CLIENTS,
            NodeLoad.EVICTIONS_PER_SECOND,
            NodeLoad.SLOWEST_ANSWER_MICROS);

    /** The shard fields that the digest covers. The dashboard gets the other fields from the slot map stream. */
    private static final List<String> OF_SHARDS = List.of("id", "refusal", "leaseMillis", "silenceMillis", "findings");

    private final CoordinatorOperations operations;
    private final MembersJson members;
    private final MemberStates memberStates;
    private long version = -1;
    private long entry = -1;
    private long sinceNanos;
    private Future<Picture> last = Future.failedFuture("no snapshot has been requested yet");

    /** A snapshot of the cluster status, serialized once and shared by all requests. */
    private record Picture(
            ClusterOverview overview, String digest, RawValue shards, RawValue nodes, RawValue figures) {}

    DashboardState(ApiServices services) {
        operations = services.operations();
        members = new MembersJson(services);
        memberStates = services.memberStates();
    }

    void answer(RoutingContext ctx) {
        String known = ctx.queryParams().get("known");
        Responses.json(ctx, picture(), picture -> {
            ObjectNode json = members.addTo(ApiJson.summary(operations, picture.overview), ctx);
            json.put("lastEntry", lastEntry()).put("digest", picture.digest);
            if (!picture.digest.equals(known)) {
                json.putRawValue("shards", picture.shards);
                json.putRawValue("nodes", picture.nodes);
            }
            json.putRawValue("figures", picture.figures);
            return json;
        });
    }

    /**
     * Returns the sequence number of the newest history event. While it is unchanged, the dashboard does not need to
     * reload the history or idle operations.
     */
    private long lastEntry() {
        List<HistoryEntry> history = operations.state().history();
        return history.isEmpty() ? 0 : history.get(history.size() - 1).sequence();
    }

    private Future<Picture> picture() {
        long now = System.nanoTime();
        long versionNow = operations.state().map().version();
        long entryNow = lastEntry();
        boolean lasts = version == versionNow && entry == entryNow && now - sinceNanos < LASTS_NANOS && !last.failed();
        if (!lasts) {
            version = versionNow;
            entry = entryNow;
            sinceNanos = now;
            last = operations.overview().map(this::draw);
        }
        return last;
    }

    private Picture draw(ClusterOverview overview) {
        ArrayNode nodes = ApiJson.nodes(overview.nodes(), operations.load(), memberStates);
        nodes.forEach(node -> ((ObjectNode) node).retain(OF_NODES));
        ArrayNode shards = ApiJson.shards(operations.state(), overview);
        shards.forEach(shard -> ((ObjectNode) shard).retain(OF_SHARDS));
        String shardsText = text(shards);
        String nodesText = text(nodes);
        CRC32C digest = new CRC32C();
        digest.update(shardsText.getBytes(StandardCharsets.UTF_8));
        digest.update(nodesText.getBytes(StandardCharsets.UTF_8));
        return new Picture(
                overview,
                Long.toHexString(digest.getValue()) + "-" + (shardsText.length() + nodesText.length()),
                new RawValue(shardsText),
                new RawValue(nodesText),
                new RawValue(text(figures(overview.nodes()))));
    }

    private ObjectNode figures(List<NodeStatus> nodes) {
        ObjectNode json = ApiJson.object();
        column(json, "keys", nodes, node -> node.view().map(NodeView::keys).orElse(-1L));
        column(json, "lagBytes", nodes, NodeStatus::lagBytes);
        List<Optional<NodeLoad>> loads =
                nodes.stream().map(node -> operations.load().of(node.agent())).toList();
        for (String name : LOADS) {
            column(json, name, loads, load -> load.map(told -> told.figures().get(name))
                    .orElse(-1L));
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
