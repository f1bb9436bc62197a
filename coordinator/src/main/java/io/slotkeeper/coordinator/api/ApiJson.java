package io.slotkeeper.coordinator.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.coordinator.group.GroupView.MissingCoordinators;
import io.slotkeeper.coordinator.load.ClusterLoad;
import io.slotkeeper.coordinator.membership.MemberStates;
import io.slotkeeper.coordinator.publish.FrameEncoder;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.overview.ClusterOverview;
import io.slotkeeper.core.overview.NodeStatus;
import io.slotkeeper.core.overview.ShardStatus;
import io.slotkeeper.core.protocol.NodeLoad;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.HistoryEntry;
import io.slotkeeper.core.raftlog.Maintenance;
import io.slotkeeper.core.raftlog.ReasonCodes;
import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/** Builds the JSON documents of the REST API. Stateless and thread-safe. */
public final class ApiJson {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private static final List<String> LOAD_METRICS = List.of(
            NodeLoad.MEMORY_BYTES,
            NodeLoad.MEMORY_LIMIT_BYTES,
            NodeLoad.CLIENTS,
            NodeLoad.OPERATIONS_PER_SECOND,
            NodeLoad.EVICTIONS_PER_SECOND,
            NodeLoad.CPU_MICROS_PER_SECOND,
            NodeLoad.SLOWEST_ANSWER_MICROS);

    private static final String MAY_BE_OUTDATED =
            "This coordinator has no leader, and its agents do not confirm its map, so this status may be outdated.";

    private ApiJson() {}

    static ObjectNode object() {
        return JSON.objectNode();
    }

    /** Returns the name of a constant in the API: {@code KILL_AGENT} becomes {@code kill-agent}. */
    static String label(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the shard, or null for the whole cluster. */
    static String scope(String shard) {
        return shard.equals(Maintenance.CLUSTER) ? null : shard;
    }

    /** Describes a shard of the slot map, together with its analysis results if there are any. */
    static ObjectNode shard(Shard shard, Optional<ShardStatus> status, SlotMap map) {
        ObjectNode json = FrameEncoder.shard(shard, map);
        json.put("slotCount", FrameEncoder.visibleSlots(shard).size());
        json.put("refusal", status.flatMap(ShardStatus::refusal).orElse(""));
        json.put("maxLagBytes", status.map(ShardStatus::maxLagBytes).orElse(-1L));
        json.put("leaseMillis", status.map(ShardStatus::leaseMillis).orElse(-1L));
        json.put("silenceMillis", status.map(ShardStatus::failoverDelayMillis).orElse(-1L));
        status.map(ShardStatus::syncsEveryWrite)
                .filter(nodes -> !nodes.isEmpty())
                .ifPresent(nodes -> {
                    ObjectNode recorded = json.putObject("syncsEveryWrite");
                    nodes.forEach((node, always) -> recorded.put(node.toString(), always));
                });
        ArrayNode findings = json.putArray("findings");
        status.map(ShardStatus::findings)
                .orElse(List.of())
                .forEach(f -> findings.addObject().put("code", f.code()).put("text", f.text()));
        return json;
    }

    static ObjectNode node(NodeStatus status, SlotMap map, ClusterLoad load, MemberStates members) {
        ObjectNode json = JSON.objectNode();
        json.put("id", status.node().map(node -> node.id().hex()).orElse(null));
        json.put("host", status.node().map(node -> node.host()).orElse(null));
        json.put("port", status.node().map(node -> node.port()).orElse(null));
        json.put("zone", status.node().map(node -> node.zone()).orElse(""));
        json.put("agent", status.agent())
                .put("shard", status.shard().orElse(null))
                .put("role", status.role())
                .put("process", status.process().name().toLowerCase(Locale.ROOT))
                .put("agentAlive", status.agentAlive())
                .put("membership", members.ofAgent(status.agent()).name().toLowerCase(Locale.ROOT))
                .put("reportAgeMillis", status.reportAgeMillis())
                .put("lagBytes", status.lagBytes())
                .put("drained", status.drained())
                .put("removed", status.removed())
                .put("priority", status.priority());
        status.shard()
                .map(shard -> map.inSyncSets().get(shard))
                .filter(set -> status.role().equals("replica"))
                .flatMap(set -> status.node().map(node -> set.members().contains(node.id())))
                .ifPresent(member -> json.put("inSync", member));
        status.group().ifPresent(group -> {
            ArrayNode sentinels = json.put("group", group).putArray("sentinels");
            status.sentinels().forEach(sentinels::add);
        });
        Optional<ReportedNodeState> state = status.reportedState();
        json.put(
                "serverVersion",
                status.release()
                        .filter(release -> release.valkey())
                        .map(valkey -> valkey.major() + "." + valkey.minor() + "." + valkey.patch())
                        .or(() -> state.map(ReportedNodeState::serverVersion))
                        .orElse(null));
        status.release().ifPresent(release -> json.put("engine", release.valkey() ? "valkey" : "redis"));
        json.put("offset", state.map(ReportedNodeState::offset).orElse(null));
        json.put("keys", state.map(ReportedNodeState::keys).orElse(null));
        json.put("linkUp", state.map(ReportedNodeState::linkUp).orElse(null));
        json.put("runId", state.map(ReportedNodeState::runId).orElse(null));
        json.put("synced", status.isInSync());
        json.set("load", load.of(status.agent()).map(ApiJson::load).orElse(null));
        json.put("problem", status.problem().name())
                .put("problemText", status.problem().text())
                .put("note", status.note());
        return json;
    }

    private static ObjectNode load(NodeLoad nodeLoad) {
        ObjectNode json = JSON.objectNode();
        LOAD_METRICS.forEach(name -> json.put(name, nodeLoad.stats().get(name)));
        return json;
    }

    static ArrayNode nodes(List<NodeStatus> nodes, ApiServices services) {
        SlotMap map = services.operations().state().map();
        ArrayNode array = JSON.arrayNode();
        nodes.forEach(node -> array.add(node(node, map, services.operations().load(), services.memberStates())));
        return array;
    }

    static ArrayNode shards(ClusterState state, ClusterOverview overview) {
        ArrayNode array = JSON.arrayNode();
        state.map().shards().forEach(shard -> array.add(shard(shard, statusOf(shard.id(), overview), state.map())));
        return array;
    }

    static Optional<ShardStatus> statusOf(String shard, ClusterOverview overview) {
        return overview.shards().stream()
                .filter(status -> status.shard().id().equals(shard))
                .findFirst();
    }

    /** Describes the overall state of the cluster, without nodes and shards. */
    static ObjectNode summary(CoordinatorOperations operations, ClusterOverview overview) {
        ClusterState state = operations.state();
        ObjectNode json = JSON.objectNode()
                .put("id", operations.id())
                .put("leader", operations.leader().orElse(null))
                .put("clusterId", state.clusterId())
                .put("version", state.map().version())
                .put("mode", hasGroups(state) ? FrameEncoder.STANDALONE : "cluster")
                .put("ready", overview.ready())
                .put("phase", overview.phase())
                .put("text", overview.text());
        ArrayNode pauses = json.putArray("pauses");
        overview.pauses()
                .forEach(pause -> pauses.addObject()
                        .put("shard", scope(pause.shard()))
                        .put("leftMillis", pause.remainingMillis())
                        .put("reason", pause.reason()));
        json.set("warnings", warnings(overview));
        return json;
    }

    /** Adds the cluster name, the coordinators of the group and the caller's access level to a status response. */
    static ObjectNode addMembers(ObjectNode status, ApiServices services, RoutingContext ctx) {
        services.clusterName().ifPresent(name -> status.put("clusterName", name));
        if (services.access().isInsecure()) {
            status.put("insecure", true);
        }
        status.put("access", HttpAccess.isAdmin(ctx) ? "admin" : "read");
        ArrayNode coordinators = status.putArray("coordinators");
        services.group()
                .members()
                .forEach(member -> coordinators
                        .addObject()
                        .put("id", member.id())
                        .put("present", member.present())
                        .put(
                                "url",
                                member.http()
                                        .map(http -> services.scheme() + http)
                                        .orElse(null)));
        services.group().missingCoordinators().ifPresent(missing -> addMissing(missing, status));
        if (!ServiceEndpoints.isServed(services.publisher().standing(), ctx)) {
            status.put("ready", false)
                    .put("phase", "degraded")
                    .put("text", status.path("text").asText() + " " + MAY_BE_OUTDATED);
        }
        return status;
    }

    private static void addMissing(MissingCoordinators missing, ObjectNode status) {
        String text = status.path("text").asText();
        if (missing.quorumLost()) {
            // Without a quorum, the last known leader can no longer be the leader.
            status.put("phase", "degraded").putNull("leader").put("text", missing.text() + " " + text);
        } else {
            status.put("text", text + " " + missing.text());
        }
    }

    /** Returns whether these coordinators manage groups. While the map is empty, the registered nodes decide. */
    public static boolean hasGroups(ClusterState state) {
        return state.map().shards().isEmpty()
                ? !state.nodes().isEmpty() && state.nodes().values().stream().allMatch(Node::isStandalone)
                : state.map().isStandalone();
    }

    private static ArrayNode warnings(ClusterOverview overview) {
        ArrayNode warnings = JSON.arrayNode();
        overview.warnings()
                .forEach(w -> warnings.addObject().put("code", w.code()).put("text", w.text()));
        return warnings;
    }

    /**
     * Executes a request that changes a primary or the owner of slots, and adds the cluster's earlier warnings, if any, to
     * the response. The warnings name problems that such a change would expose.
     */
    static Future<JsonNode> withWarnings(CoordinatorOperations operations, Supplier<Future<ObjectNode>> request) {
        return operations
                .overview()
                .compose(before -> request.get()
                        .map(json -> before.warnings().isEmpty() ? json : json.set("warnings", warnings(before))));
    }

    /** Describes a history event in the format of {@code /v1/history}. */
    public static ObjectNode historyEntry(HistoryEntry entry) {
        ObjectNode json = JSON.objectNode()
                .put("sequence", entry.sequence())
                .put("at", Instant.ofEpochMilli(entry.atMillis()).toString())
                .put("atMillis", entry.atMillis())
                .put("version", entry.version())
                .put("shard", entry.shard())
                .put("event", entry.event())
                .put("code", entry.code())
                .put("severity", ReasonCodes.severityOf(entry.code()).label())
                .put("text", entry.text());
        ObjectNode figures = json.putObject("figures");
        entry.stats().forEach(figures::put);
        return json;
    }
}
