package io.slotkeeper.coordinator.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.coordinator.load.LastHour;
import io.slotkeeper.coordinator.load.LastHour.Metric;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.overview.ClusterOverview;
import io.slotkeeper.core.overview.NodeStatus;
import io.slotkeeper.core.plan.FailureReport;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.HistoryEntry;
import io.slotkeeper.core.request.RefusalCode;
import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Serves the read-only endpoints for shards, nodes, history, trends, placement and the cluster status. */
record ClusterEndpoints(CoordinatorOperations operations, ApiServices services) {
    private static final long DEFAULT_HISTORY = 100;

    Future<JsonNode> shards() {
        ApiException.requireServed(services.publisher().standing().servesMap());
        return operations.status().map(overview -> {
            ClusterState state = operations.state();
            return ApiJson.object()
                    .put("version", state.map().version())
                    .set("shards", ApiJson.shards(state, overview));
        });
    }

    Future<JsonNode> shard(String id) {
        ApiException.requireServed(services.publisher().standing().serves(id));
        return operations.status().map(overview -> {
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

    Future<JsonNode> nodes() {
        return operations
                .overview()
                .map(overview -> ApiJson.object().set("nodes", ApiJson.nodes(overview.nodes(), services)));
    }

    Future<JsonNode> node(String idOrName) {
        return operations
                .overview()
                .map(overview -> overview.nodes().stream()
                        .filter(status -> isNamed(status, idOrName))
                        .findFirst()
                        .map(status -> ApiJson.node(
                                status, operations.state().map(), operations.load(), services.memberStates()))
                        .orElseThrow(() -> new ApiException(
                                RefusalCode.UNKNOWN_NODE,
                                "there is no node or agent '" + idOrName
                                        + "'; give a 40-digit node ID or an agent name," + " see /v1/nodes")));
    }

    private static boolean isNamed(NodeStatus status, String idOrName) {
        return status.agent().equals(idOrName)
                || status.node()
                        .filter(node -> node.id().hex().equals(idOrName))
                        .isPresent();
    }

    JsonNode history(RoutingContext ctx) {
        long limit =
                RequestUrl.number(ctx, "limit", 1, ClusterState.HISTORY_LIMIT).orElse(DEFAULT_HISTORY);
        long since = RequestUrl.number(ctx, "since", 0, Long.MAX_VALUE).orElse(0);
        String shard = ctx.queryParams().get("group");
        if (shard != null) {
            requireShard(operations.state().map(), shard);
        }
        long fromMillis =
                RequestUrl.number(ctx, "fromMillis", 0, Long.MAX_VALUE).orElse(0);
        List<HistoryEntry> events = operations.state().history().stream()
                .filter(entry -> shard == null || entry.shard().equals(shard))
                .toList();
        // An event can correct an earlier one, so more are converted than requested.
        int first = Math.max(0, events.size() - 2 * ClusterState.HISTORY_LIMIT);
        List<ObjectNode> entries = HistoryJson.of(events.subList(first, events.size())).stream()
                .filter(entry -> entry.path("sequence").asLong() > since)
                .filter(entry -> entry.path("atMillis").asLong() >= fromMillis)
                .toList();
        int skip = (int) Math.max(0, entries.size() - limit);
        ObjectNode json = ApiJson.object();
        json.putArray("history").addAll(entries.subList(skip, entries.size()));
        return json;
    }

    Future<JsonNode> status(RoutingContext ctx) {
        Optional<String> group = RequestUrl.group(ctx);
        return operations.status().map(overview -> {
            ClusterOverview selected = group.map(overview::ofGroup).orElse(overview);
            ObjectNode json = ApiJson.summary(operations, selected);
            json.set("nodes", ApiJson.nodes(selected.nodes(), services));
            json.set("shards", ApiJson.shards(operations.state(), selected));
            group.ifPresent(name -> json.put("group", name)
                    .withArray("shards")
                    .removeIf(shard -> !shard.path("id").asText().equals(name)));
            new SiteEndpoints(operations, services.sites()).addTo(json, overview);
            return ApiJson.addMembers(json, services, ctx);
        });
    }

    /** Returns the metrics of the last hour. */
    JsonNode trends() {
        LastHour hour = operations.load().hour();
        long nowMillis = System.currentTimeMillis();
        long step = LastHour.STEP_MILLIS;
        ObjectNode json = ApiJson.object()
                .put("fromMillis", (nowMillis / step - LastHour.STEPS + 1) * step)
                .put("stepMillis", step);
        ObjectNode metrics = json.putObject("figures");
        for (Metric metric : Metric.values()) {
            ArrayNode values = metrics.putArray(name(metric));
            for (long value : hour.values(metric, nowMillis)) {
                values.add(value == LastHour.UNKNOWN ? null : Long.valueOf(value));
            }
        }
        return json;
    }

    /** Returns the JSON name of a metric: {@code LAG_BYTES} becomes {@code lagBytes}. */
    private static String name(Metric metric) {
        return Pattern.compile("-(.)")
                .matcher(ApiJson.label(metric))
                .replaceAll(match -> match.group(1).toUpperCase(Locale.ROOT));
    }

    /** Returns the replication streams of each shard's data, for {@code slotkeeper backup}. */
    JsonNode dataSets() {
        ClusterState state = operations.state();
        ObjectNode json = ApiJson.object().put("clusterId", state.clusterId());
        ObjectNode streams = json.putObject("streams");
        state.dataSets().forEach((shard, dataSet) -> dataSet.streams().forEach(streams.putArray(shard)::add));
        return json;
    }

    /** Reports how the loss of each zone or host would affect the shards. */
    Future<JsonNode> placement() {
        return operations.overview().map(overview -> {
            SlotMap map = operations.state().map();
            Set<NodeId> inSync = idsOf(overview, NodeStatus::isInSync);
            Set<NodeId> standbys = idsOf(overview, status -> status.priority() == 0);
            ObjectNode json = ApiJson.object().put("version", map.version());
            ArrayNode losses = json.putArray("losses");
            FailureReport.of(map, inSync, standbys).losses().forEach(loss -> losses.add(loss(loss)));
            return json;
        });
    }

    private static Set<NodeId> idsOf(ClusterOverview overview, Predicate<NodeStatus> wanted) {
        return overview.nodes().stream()
                .filter(wanted)
                .flatMap(status -> status.node().stream())
                .map(Node::id)
                .collect(Collectors.toSet());
    }

    private static ObjectNode loss(FailureReport.Loss loss) {
        ObjectNode json = ApiJson.object()
                .put("domain", loss.domain().label())
                .put("name", loss.name())
                .put("survived", loss.isSurvived());
        ArrayNode shards = json.putArray("shards");
        for (FailureReport.Impact impact : loss.shards()) {
            ObjectNode shard = shards.addObject()
                    .put("shard", impact.shard())
                    .put("effect", impact.effect().label());
            impact.survivors().stream().map(Node::address).forEach(shard.putArray("left")::add);
            impact.down().stream().map(Node::address).forEach(shard.putArray("down")::add);
        }
        return json;
    }
}
