package io.slotkeeper.core.group;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.WriteObstacle;
import java.util.List;
import java.util.Optional;

/**
 * Checks that a group can be released, before the release and at each of its steps. A released node loses its fence,
 * and no gossip demotes it, so the primary in the map must be the only node with that role. A replica that is down is no
 * risk, because the boot guard fences its next process. Pure.
 */
final class GroupReleaseCheck {
    private GroupReleaseCheck() {}

    /** Returns the problems, as clauses; empty if the nodes can be released. */
    static List<String> problems(ShardView view) {
        return view.nodes().flatMap(node -> problem(view, node).stream()).toList();
    }

    private static Optional<String> problem(ShardView view, ObservedNode node) {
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
