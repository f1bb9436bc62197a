package io.slotkeeper.core.observation;

import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.GroupReport;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.raftlog.ClusterState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Completes an agent's report with what only the coordinators know, before any decision sees it:
 *
 * <ul>
 *   <li>A standalone replica names its primary by address. That becomes the ID of the node at the address.
 *   <li>A set of coordinators manages either one cluster or groups. A server in the other mode becomes unusable.
 *   <li>While a shard's primary is in the second site, the nodes there can be promoted, and those of the first site are the standbys.
 * </ul>
 */
public final class ReportTranslator {
    private final ClusterModel model;

    /** The registered nodes by {@link NodeId#ofAddress}, as of {@link #indexed}. A lost node may share its address. */
    private final Map<NodeId, List<Node>> byAddress = new HashMap<>();

    private Map<NodeId, Node> indexed = Map.of();
    private ClusterState indexedState;

    ReportTranslator(ClusterModel model) {
        this.model = model;
    }

    /** Returns the member of a managed group whose agent has the name in the report, if that member has another address. */
    public Optional<Node> memberAtOtherAddress(AgentReport report) {
        SlotMap map = model.state().map();
        if (!map.isStandalone()) {
            return Optional.empty();
        }
        return report.nodeState()
                .map(state -> Optional.ofNullable(model.state().nodes().get(state.id())))
                .orElseGet(() -> model.state().nodeOfAgent(report.identity().name()))
                .filter(node -> !report.identity().isAtAddressOf(node))
                .filter(node -> map.shardOf(node.id())
                        .filter(group -> group.state().isManaged())
                        .isPresent());
    }

    /** Translates the report and the priority of a heartbeat. */
    public Heartbeat translate(Heartbeat heartbeat) {
        return withPriorityOfSite(
                isUnaffected(heartbeat.report())
                        ? heartbeat
                        : heartbeat.withReport(translate(heartbeat.report(), heartbeat.group())));
    }

    private Heartbeat withPriorityOfSite(Heartbeat heartbeat) {
        String site = model.state().sites().zone();
        if (site.isEmpty()
                || model.shardOf(heartbeat.report())
                        .filter(shard -> shard.primary().zone().equals(site))
                        .isEmpty()) {
            return heartbeat;
        }
        boolean inSite = heartbeat.report().identity().zone().equals(site);
        return heartbeat
                .condition()
                .filter(condition -> condition.priority().isPresent()
                        && inSite == (condition.priority().getAsInt() == 0))
                .map(condition ->
                        heartbeat.withCondition(condition.withPriority(inSite ? NodeCondition.DEFAULT_PRIORITY : 0)))
                .orElse(heartbeat);
    }

    /** Translates the report in the reply to a command. */
    public AgentReport translate(AgentReport report) {
        return isUnaffected(report)
                ? report
                : translate(report, model.heartbeats().latest(report.identity()).flatMap(Heartbeat::group));
    }

    private boolean isUnaffected(AgentReport report) {
        return report.nodeState().isEmpty()
                || (!report.nodeState().get().isStandalone()
                        && !model.state().map().isStandalone());
    }

    private AgentReport translate(AgentReport report, Optional<GroupReport> group) {
        ReportedNodeState state = report.nodeState().orElseThrow();
        if (!state.isStandalone()) {
            return report.with(NodeProblem.CLUSTER_ENABLED, Optional.empty());
        }
        if (expectsCluster(group)) {
            return report.with(NodeProblem.CLUSTER_DISABLED, Optional.empty());
        }
        return state.primary()
                .flatMap(address -> nodeAt(address, state.id()))
                .map(primary -> report.with(report.problem(), Optional.of(state.withPrimary(primary.id()))))
                .orElse(report);
    }

    /**
     * A server without a group name most likely lacks {@code cluster-enabled} if the coordinators wait for several
     * shards, or if other servers run in cluster mode.
     */
    private boolean expectsCluster(Optional<GroupReport> group) {
        SlotMap map = model.state().map();
        if (!map.shards().isEmpty()) {
            return !map.isStandalone();
        }
        return group.map(GroupReport::group).orElse("").isEmpty()
                && !model.options().adopt()
                && (model.options().clusterExpected() || isClusterModeReported());
    }

    private boolean isClusterModeReported() {
        return model.detector().sessions().stream()
                .map(AgentSession::report)
                .filter(report -> model.detector().isAlive(report.identity().name(), model.now()))
                .anyMatch(report -> report.nodeState()
                        .filter(state -> !state.isStandalone())
                        .isPresent());
    }

    /** Returns the node at an address. A member of the replica's own group comes first, and then a node whose agent is alive. */
    private Optional<Node> nodeAt(NodeId address, NodeId replica) {
        updateIndex();
        Optional<Shard> group = model.state().map().shardOf(replica);
        return byAddress.getOrDefault(address, List.of()).stream()
                .max(Comparator.comparing((Node node) ->
                                group.flatMap(shard -> shard.node(node.id())).isPresent())
                        .thenComparing(node -> model.detector().isAlive(node.agent(), model.now())));
    }

    @SuppressWarnings("ReferenceEquality") // a cheap check for every heartbeat; the state is immutable
    private void updateIndex() {
        if (model.state() != indexedState && !model.state().nodes().equals(indexed)) {
            indexed = model.state().nodes();
            byAddress.clear();
            for (Node node : indexed.values()) {
                byAddress
                        .computeIfAbsent(NodeId.ofAddress(node.host(), node.port()), address -> new ArrayList<>())
                        .add(node);
            }
        }
        indexedState = model.state();
    }
}
