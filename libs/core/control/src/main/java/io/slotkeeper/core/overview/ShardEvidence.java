package io.slotkeeper.core.overview;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides whether the heartbeats confirm the primary that the slot map names for a shard. The first matching row wins.
 * Only agents that are sending heartbeats count.
 *
 * <pre>
 * the primary is a replica                                                 OUTDATED
 * a replica has become a writable primary, and another one follows it      OUTDATED
 * the primary is running and writable                                      CONFIRMED
 * a replica has become a writable primary, or follows another node         OUTDATED
 * the primary's agent is silent, but a replica receives its stream         CONFIRMED
 * no replica can have been promoted: each is down, fenced, or follows it   CONFIRMED
 * anything else                                                            UNKNOWN
 * </pre>
 *
 * <p>The third row precedes the fourth, because a replica without the boot guard restarts as a writable primary.
 *
 * @param nodes the status of each node whose agent is sending heartbeats
 * @param receiving the nodes whose replication offset has advanced recently
 */
record ShardEvidence(Shard shard, Map<NodeId, NodeStatus> nodes, Set<NodeId> receiving) {
    enum Verdict {
        CONFIRMED,
        OUTDATED,
        UNKNOWN
    }

    Verdict verdict() {
        boolean demoted = state(shard.primary())
                .filter(state -> state.role() == NodeRole.REPLICA)
                .isPresent();
        if (demoted || replicas().filter(ShardEvidence::isWritable).anyMatch(this::isFollowed)) {
            return Verdict.OUTDATED;
        }
        if (writablePrimary().isPresent()) {
            return Verdict.CONFIRMED;
        }
        if (replicas().anyMatch(replica -> isWritable(replica) || followsAnotherNode(replica))) {
            return Verdict.OUTDATED;
        }
        return isPrimaryStreaming() || isPromotionRuledOut() ? Verdict.CONFIRMED : Verdict.UNKNOWN;
    }

    /** Returns the state of the map's primary if it is running and writable. */
    Optional<ReportedNodeState> writablePrimary() {
        return state(shard.primary()).filter(ShardEvidence::isWritable);
    }

    private boolean isPrimaryStreaming() {
        return !nodes.containsKey(shard.primary().id())
                && replicas()
                        .anyMatch(replica -> follows(replica, shard.primary().id())
                                && replica.linkUp()
                                && receiving.contains(replica.id()));
    }

    /** A replica that the map lacks may have been promoted. A known replica that still follows the primary rules that out. */
    private boolean isPromotionRuledOut() {
        return shard.replicas().stream()
                        .allMatch(replica -> isGone(replica) || state(replica).isPresent())
                && replicas()
                        .anyMatch(replica -> follows(replica, shard.primary().id()));
    }

    private boolean isFollowed(ReportedNodeState rival) {
        return replicas().anyMatch(replica -> replica.linkUp() && follows(replica, rival.id()));
    }

    private boolean followsAnotherNode(ReportedNodeState replica) {
        return replica.role() == NodeRole.REPLICA
                && replica.primary().isPresent()
                && !follows(replica, shard.primary().id());
    }

    private static boolean follows(ReportedNodeState replica, NodeId primary) {
        return replica.role() == NodeRole.REPLICA && replica.primary().equals(Optional.of(primary));
    }

    /** A cluster node that was reset is a primary too, but claims no slot. */
    private static boolean isWritable(ReportedNodeState state) {
        return state.role() == NodeRole.PRIMARY
                && !state.fenced()
                && !state.slots().isEmpty();
    }

    private Stream<ReportedNodeState> replicas() {
        return shard.replicas().stream().flatMap(replica -> state(replica).stream());
    }

    private boolean isGone(Node node) {
        return nodes.containsKey(node.id()) && nodes.get(node.id()).process() == ProcessState.GONE;
    }

    /** A busy server keeps its role. In any other state, the last report may be outdated. */
    private Optional<ReportedNodeState> state(Node node) {
        return Optional.ofNullable(nodes.get(node.id()))
                .filter(status -> status.process() == ProcessState.UP || status.process() == ProcessState.BUSY)
                .flatMap(NodeStatus::reportedState);
    }
}
