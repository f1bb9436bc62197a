package io.slotkeeper.core.group;

import io.slotkeeper.core.diagnosis.BootGuardCheck;
import io.slotkeeper.core.diagnosis.FailoverProblems;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Checks whether an observed group can be adopted without risking data. Once it is active, every other node is fenced and made
 * a replica of the primary. Pure.
 */
record GroupAdoptionCheck(ShardView view, GroupNodes nodes) {
    /** Returns the problems, each with its remedy; empty if the group can be adopted. */
    List<String> problems() {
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
                        view.replicas().stream().flatMap(node -> problem(node).stream()),
                        replicaWithoutAgent().stream(),
                        BootGuardCheck.ofAdoption(view.nodes().toList()).stream())
                .flatMap(Function.identity())
                .toList();
    }

    private Optional<String> problem(ObservedNode node) {
        ObservedNode primary = view.primary();
        String attach =
                "REPLICAOF " + primary.node().host() + " " + primary.node().port();
        if (node.isUpAs(NodeRole.PRIMARY)) {
            return GroupNodes.hasKeys(node) || connectedReplicas(node) > 0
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
        if (connectedReplicas(node) > 0) {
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
    private Optional<String> replicaWithoutAgent() {
        long known = view.replicas().stream()
                .filter(node -> node.isUpAs(NodeRole.REPLICA))
                .count();
        int connected = connectedReplicas(view.primary());
        return connected > known
                ? Optional.of(view.primary().name() + " has " + connected + " connected replicas, but only " + known
                        + " have an agent in this group; start an agent beside each replica")
                : Optional.empty();
    }

    private int connectedReplicas(ObservedNode node) {
        return nodes.reports().get(node.id()).connectedReplicas();
    }
}
