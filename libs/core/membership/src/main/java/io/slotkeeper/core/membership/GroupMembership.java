package io.slotkeeper.core.membership;

import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.diagnosis.BootGuardCheck;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.Optional;

/**
 * Decides whether a server without cluster mode may join the group that its agent names. A full sync replaces its data,
 * so it must have none of its own. The first matching row applies:
 *
 * <pre>
 * the node                                           result
 * receives the stream of the group's primary         may join
 * has no keys, no replicas and no connected primary  may join, if it passes the {@link BootGuardCheck}
 * is connecting to the group's primary               may join once it is in sync
 * any other                                          has its own data; the operator has to decide
 * </pre>
 */
public record GroupMembership(ClusterModel context) {

    /** Returns whether the map has groups or, while it is empty, a running agent reports one. */
    public boolean isGroupMode() {
        SlotMap map = context.state().map();
        return map.shards().isEmpty()
                ? context.detector().sessions().stream()
                        .map(AgentSession::report)
                        .anyMatch(this::reportsGroup)
                : map.isStandalone();
    }

    private boolean reportsGroup(AgentReport report) {
        return context.detector().isAlive(report.identity().name(), context.now())
                && (report.problem() == NodeProblem.CLUSTER_ENABLED
                        || report.nodeState()
                                .filter(ReportedNodeState::isStandalone)
                                .isPresent());
    }

    /** Returns the group that the node's agent names, if the map has it. */
    public Optional<Shard> namedBy(Node node) {
        return context.groupOf(node).flatMap(report -> context.state().map().shard(report.name()));
    }

    /** Returns why a node that is up cannot join its group now, as the rest of a sentence about the node. */
    public Optional<String> obstacle(Node node) {
        Optional<Shard> named = namedBy(node);
        if (named.isEmpty()) {
            return Optional.of("has an agent whose --group names no formed group; see `slotkeeper status`");
        }
        Shard group = named.get();
        if (hasOwnData(node, group)) {
            return Optional.of("has data or replicas of its own and does not replicate from the primary of group "
                    + group.id() + ", so it is not attached; if it belongs to another group, give its agent that"
                    + " --group, and if its data may be overwritten, run REPLICAOF "
                    + group.primary().host() + " "
                    + group.primary().port() + " on it");
        }
        if (receivesStream(node, group)) {
            return Optional.empty();
        }
        return isUnused(node)
                ? BootGuardCheck.ofNewNode(context.observed(node))
                        .filter(problem -> !context.state().isRemoved(node.id()))
                : Optional.of(
                        "is connecting to the primary of group " + group.id() + ", and can join once it is in sync");
    }

    /** Returns whether a node is up with a data set that is not known to come from the group's primary. */
    public boolean hasOwnData(Node node, Shard group) {
        ObservedNode observed = context.observed(node);
        return observed.isUpWithState()
                && !observed.reportedState()
                        .orElseThrow()
                        .primary()
                        .equals(Optional.of(group.primary().id()))
                && !receivesStream(node, group)
                && !isUnused(node);
    }

    /** Returns whether the node is a connected replica of the primary. It may be chained, or know it by another name. */
    boolean receivesStream(Node node, Shard group) {
        ObservedNode observed = context.observed(node);
        return observed.follows(group.primary().id())
                || (observed.reports(ReportedNodeState::linkUp)
                        && context.view(group).lagBytes(observed) >= 0);
    }

    private boolean isUnused(Node node) {
        return context.observed(node).reports(state -> state.keys() == 0 && !state.linkUp())
                && context.groupOf(node)
                        .filter(report -> report.connectedReplicas() == 0)
                        .isPresent();
    }
}
