package io.slotkeeper.core.group;

import io.slotkeeper.core.diagnosis.BootGuardCheck;
import io.slotkeeper.core.diagnosis.FailoverProblems;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.WriteObstacle;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Checks that a group can change its management mode. Pure. */
final class GroupChecks {
    private GroupChecks() {}

    /**
     * Checks whether an observed group can be adopted without risking data. Once it is active, every other node is fenced and made
     * a replica of the primary.
     *
     * @return the problems, each with its remedy
     */
    static List<String> ofAdoption(ShardView view, GroupNodes nodes) {
        List<String> unknown = view.nodes()
                .filter(node -> !node.isUpWithState() || !nodes.reports().containsKey(node.id()))
                .map(node -> node.name() + " or its agent is down or unusable; see `slotkeeper nodes`")
                .toList();
        if (!unknown.isEmpty()) {
            return unknown;
        }
        List<String> obstacles = new FailoverProblems(view.nodes().toList()).obstacles();
        if (!obstacles.isEmpty()) {
            return obstacles;
        }
        if (!view.primary().isUpAs(NodeRole.PRIMARY)) {
            return List.of(nodes.whyNoPrimary());
        }
        return Stream.of(
                        view.replicas().stream().flatMap(node -> adoptionProblem(view, nodes, node).stream()),
                        replicaWithoutAgent(view, nodes).stream(),
                        BootGuardCheck.ofAdoption(view.nodes().toList()).stream())
                .flatMap(Function.identity())
                .toList();
    }

    private static Optional<String> adoptionProblem(ShardView view, GroupNodes nodes, ObservedNode node) {
        ObservedNode primary = view.primary();
        String attach =
                "REPLICAOF " + primary.node().host() + " " + primary.node().port();
        if (node.isUpAs(NodeRole.PRIMARY)) {
            return GroupNodes.hasKeys(node) || nodes.connectedReplicas(node) > 0
                    ? Optional.of(node.name() + " and " + primary.name()
                            + " are both primaries; if the first belongs to another"
                            + " group, change its agent's --group, and if its data may be overwritten, run " + attach
                            + " on it")
                    : Optional.empty();
        }
        if (node.reportedState()
                .flatMap(ReportedNodeState::primary)
                .flatMap(view::replica)
                .isPresent()) {
            return Optional.of(
                    node.name() + " replicates from another replica, and chained replicas are not supported; run "
                            + attach + " on it");
        }
        if (nodes.connectedReplicas(node) > 0) {
            return Optional.of(node.name() + " has replicas of its own, and chained replicas are not supported; run "
                    + attach + " on them");
        }
        // A primary that blocks full syncs is compared with the node before it can overwrite it.
        boolean safe = GroupNodes.replicates(node, primary)
                || !GroupNodes.hasKeys(node)
                || primary.reportedState().orElseThrow().fullSyncBlocked();
        return safe
                ? Optional.empty()
                : Optional.of(node.name() + " has keys and is not connected to " + primary.name()
                        + "; wait until it is in sync, or run " + attach + " on it if its data may be overwritten");
    }

    /** A replica without an agent would be left behind by the first failover. */
    private static Optional<String> replicaWithoutAgent(ShardView view, GroupNodes nodes) {
        long known = view.replicas().stream()
                .filter(node -> node.isUpAs(NodeRole.REPLICA))
                .count();
        int connected = nodes.connectedReplicas(view.primary());
        return connected > known
                ? Optional.of(view.primary().name() + " has " + connected + " connected replicas, but only " + known
                        + " have an agent in this group; start an agent beside each replica")
                : Optional.empty();
    }

    /**
     * Checks that a group can be released, before the release and at each of its steps. A released node loses its fence,
     * and no gossip demotes it, so the primary in the map must be the only node with that role. A replica that is down is no
     * risk, because the boot guard fences its next process.
     *
     * @return the problems, as clauses
     */
    static List<String> ofRelease(ShardView view) {
        return view.nodes().flatMap(node -> releaseProblem(view, node).stream()).toList();
    }

    private static Optional<String> releaseProblem(ShardView view, ObservedNode node) {
        boolean primary = node.id().equals(view.primary().id());
        if (!node.agentAlive()) {
            return Optional.of("the agent of " + node.name() + " sends no heartbeats");
        }
        if (!node.isUpWithState()) {
            return primary || !node.isDown()
                    ? Optional.of(node.name() + " is down or does not answer")
                    : Optional.empty();
        }
        if (primary) {
            return node.isUpAs(NodeRole.PRIMARY)
                            && !node.reportedState().orElseThrow().fullSyncBlocked()
                    ? Optional.empty()
                    : Optional.of("the data on " + node.name() + " has not been compared with its replicas' yet");
        }
        if (node.obstacle().filter(WriteObstacle::isDiskError).isPresent()) {
            return Optional.of(node.name() + " cannot write to its disk, and would crash after a release");
        }
        return node.reportedState()
                        .flatMap(ReportedNodeState::primary)
                        .equals(Optional.of(view.primary().id()))
                ? Optional.empty()
                : Optional.of(node.name() + " does not replicate from "
                        + view.primary().name());
    }
}
