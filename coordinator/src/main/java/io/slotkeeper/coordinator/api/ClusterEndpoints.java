package io.slotkeeper.coordinator.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.coordinator.membership.MemberStates;
import io.slotkeeper.coordinator.publish.SlotMapPublisher;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.overview.ClusterOverview;
import io.slotkeeper.core.overview.NodeStatus;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.HistoryEntry;
import io.slotkeeper.core.request.RefusalCode;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Optional;

/** Serves the read-only endpoints for shards, nodes, history, trends and the cluster status. */
final class ClusterEndpoints {
    private static final long DEFAULT_HISTORY = 100;

    private final CoordinatorOperations operations;
    private final SlotMapPublisher publisher;
    private final MembersJson members;
    private final MemberStates memberStates;
    private final SiteEndpoints sites;

    ClusterEndpoints(ApiServices services) {
        this.operations = services.operations();
        this.publisher = services.publisher();
        this.members = new MembersJson(services);
        this.sites = new SiteEndpoints(operations, services.sites());
        this.memberStates = services.memberStates();
    }

    List<RestOperation> endpoints() {
        return List.of(
                RestOperation.get("/v1/shards", this::shards),
                RestOperation.get("/v1/shards/{id}", this::shard),
                RestOperation.get("/v1/nodes", this::nodes),
                RestOperation.get("/v1/nodes/{id}", this::node),
                RestOperation.get("/v1/history", this::history),
                RestOperation.get("/v1/trends", this::trends),
                RestOperation.get("/v1/status", this::status));
    }

    private void shards(RoutingContext ctx) {
        ApiException.requireServed(publisher.standing().servesMap());
        Responses.json(ctx, operations.status(), overview -> {
            ClusterState state = operations.state();
            ObjectNode json = ApiJson.object().put("version", state.map().version());
            return json.set("shards", ApiJson.shards(state, overview));
        });
    }

    private void shard(RoutingContext ctx) {
        String id = ctx.pathParam("id");
        ApiException.requireServed(publisher.standing().serves(id));
        Responses.json(ctx, operations.status(), overview -> {
            SlotMap map = operations.state().map();
            return ApiJson.shard(requireShard(map, id), ApiJson.statusOf(id, overview), map);
        });
    }

    private static Shard requireShard(SlotMap map, String id) {
        return map.shard(id)
                .orElseThrow(() -> new ApiException(
                        RefusalCode.UNKNOWN_SHARD,
                        "there is no " + (map.isStandalone() ? "group" : "shard") + " '" + id + "'; see /v1/shards"));
    }

    private void nodes(RoutingContext ctx) {
        Responses.json(
                ctx,
                operations.overview(),
                overview -> ApiJson.object().set("nodes", ApiJson.nodes(overview.nodes(), operations, memberStates)));
    }

    private void node(RoutingContext ctx) {
        String idOrName = ctx.pathParam("id");
        Responses.json(ctx, operations.overview(), overview -> findNode(idOrName, overview));
    }

    private JsonNode findNode(String idOrName, ClusterOverview overview) {
        return overview.nodes().stream()
                .filter(status -> isNamed(status, idOrName))
                .findFirst()
                .map(status -> ApiJson.node(status, operations.state().map(), operations.load(), memberStates))
                .orElseThrow(() -> new ApiException(
                        RefusalCode.UNKNOWN_NODE,
                        "there is no node or agent '" + idOrName + "'; give a 40-digit node ID or an agent name,"
                                + " see /v1/nodes"));
    }

    private static boolean isNamed(NodeStatus status, String idOrName) {
        return status.agent().equals(idOrName)
                || status.node()
                        .filter(node -> node.id().hex().equals(idOrName))
                        .isPresent();
    }

    private void history(RoutingContext ctx) {
        long limit = QueryParameter.number(ctx, "limit", 1, ClusterState.HISTORY_LIMIT)
                .orElse(DEFAULT_HISTORY);
        long since = QueryParameter.number(ctx, "since", 0, Long.MAX_VALUE).orElse(0);
        String shard = ctx.queryParams().get("group");
        if (shard != null) {
            requireShard(operations.state().map(), shard);
        }
        long fromMillis =
                QueryParameter.number(ctx, "fromMillis", 0, Long.MAX_VALUE).orElse(0);
        List<HistoryEntry> events = operations.state().history().stream()
                .filter(entry -> shard == null || entry.shard().equals(shard))
                .toList();
        // An event can correct an earlier one, so more are converted than requested.
        int first = Math.max(0, events.size() - 2 * ClusterState.HISTORY_LIMIT);
        List<ObjectNode> entries = HistoryJson.of(events.subList(first, events.size())).stream()
                .filter(entry -> entry.path("sequence").asLong() > since)
                .filter(entry -> entry.path("atMillis").asLong() >= fromMillis)
                .toList();
        ObjectNode json = ApiJson.object();
        ArrayNode array = json.putArray("history");
        int skip = (int) Math.max(0, entries.size() - limit);
        entries.stream().skip(skip).forEach(array::add);
        Responses.json(ctx, json);
    }

    private void status(RoutingContext ctx) {
        Optional<String> group = QueryParameter.group(ctx);
        Responses.json(ctx, operations.status(), overview -> {
            ObjectNode json =
                    ApiJson.status(operations, group.map(overview::ofGroup).orElse(overview), memberStates);
            group.ifPresent(name -> json.put("group", name)
                    .withArray("shards")
                    .removeIf(shard -> !shard.path("id").asText().equals(name)));
            sites.addTo(json, overview);
            return members.addTo(json, ctx);
        });
    }

    private void trends(RoutingContext ctx) {
        Responses.json(ctx, TrendJson.of(operations.load().hour(), System.currentTimeMillis()));
    }
}
