package io.slotkeeper.core.analysis;

import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Proves that a node has all confirmed writes of its shard. Pure.
 *
 * <p>{@code WAIT} counts any replica, so being in the in-sync set is not enough. A replica has all confirmed writes if it has
 * the {@link Checkpoint}'s data, and fewer than {@code minAcks} replicas may have acknowledged a write that it lacks. While all
 * replicas are in the set, that is true of each of them. Otherwise the other replicas must be ruled out:
 *
 * <pre>
 * the other replica                                                  may be ahead
 * has been down or frozen since before the checkpoint                no
 * runs the same process, and has never connected to this primary     no
 * runs the same process, and has the same or a lower offset          no
 * is silent, has restarted, runs a full sync, or is foreign          yes
 * </pre>
 */
public final class ConfirmedWrites {
    private final ShardView view;
    private final Checkpoint checkpoint;

    private ConfirmedWrites(ShardView view, Checkpoint checkpoint) {
        this.view = view;
        this.checkpoint = checkpoint;
    }

    /** Returns why the node may lack confirmed writes according to the latest reports, as a clause; empty if it has them all. */
    public static Optional<String> doubt(ShardView view, ObservedNode candidate) {
        return doubt(view, candidate, replica -> true);
    }

    /**
     * Like {@link #doubt(ShardView, ObservedNode)}, but only some reports can rule out another replica.
     *
     * @param isFinal whether a replica's report was made after the last write that any client can confirm
     */
    public static Optional<String> doubt(ShardView view, ObservedNode candidate, Predicate<ObservedNode> isFinal) {
        return view.checkpoint()
                .flatMap(checkpoint -> new ConfirmedWrites(view, checkpoint).findDoubt(candidate, isFinal));
    }

    private Optional<String> findDoubt(ObservedNode candidate, Predicate<ObservedNode> isFinal) {
        if (candidate.id().equals(view.primary().id())) {
            return view.hasPrimaryRestarted() ? Optional.of("it has restarted") : Optional.empty();
        }
        if (!hasCheckpointData(candidate)) {
            return Optional.of(
                    checkpoint.members().contains(candidate.id())
                            ? "it has restarted or resynced since it was last known to be in sync"
                            : "it is not in the in-sync set");
        }
        List<String> ahead = new ArrayList<>();
        for (ObservedNode other : view.replicas()) {
            boolean reliable = other.id().equals(candidate.id()) || isFinal.test(other);
            if (!reliable || !isNotAhead(other, candidate)) {
                ahead.add(other.name());
            }
        }
        checkpoint.replicas().stream()
                .filter(former -> view.replica(former.node()).isEmpty())
                .forEach(former -> ahead.add("a removed replica"));
        ahead.addAll(Collections.nCopies(checkpoint.foreignReplicas(), "a foreign replica"));
        return ahead.size() < checkpoint.minAcks()
                ? Optional.empty()
                : Optional.of(String.join(" and ", ahead) + " may have acknowledged writes that it lacks");
    }

    private boolean hasCheckpointData(ObservedNode candidate) {
        return view.anyReplica(member -> checkpoint.members().contains(member.id())
                && isSameProcess(member)
                && hasPrimaryStream(member)
                && isAtLeastAsFar(candidate, member));
    }

    private boolean isNotAhead(ObservedNode other, ObservedNode candidate) {
        Optional<ReplicaProcess> before = checkpoint.processOf(other.id());
        if (before.filter(process -> process.isAbsentSince(other)).isPresent()) {
            return true;
        }
        if (!other.isUpAs(NodeRole.REPLICA) || !isSameProcess(other)) {
            return false;
        }
        String replicationId = other.reportedState().orElseThrow().replicationId();
        boolean neverConnected = replicationId.equals(before.orElseThrow().replicationId())
                && !replicationId.equals(checkpoint.replicationId());
        return neverConnected || (hasPrimaryStream(other) && isAtLeastAsFar(candidate, other));
    }

    private boolean isSameProcess(ObservedNode replica) {
        return checkpoint
                .processOf(replica.id())
                .filter(process -> process.isProcessOf(replica))
                .isPresent();
    }

    /**
     * Returns whether the replica holds a part of the stream of the checkpoint. A partial resync from the restarted primary
     * changes the replication ID, but loses nothing.
     */
    private boolean hasPrimaryStream(ObservedNode replica) {
        Optional<String> continuation = view.primary()
                .reportedState()
                .filter(primary -> primary.isUnverified()
                        && primary.resumePoint().replicationId().equals(checkpoint.replicationId()))
                .map(ReportedNodeState::replicationId);
        return replica.reportedState()
                .filter(ReportedNodeState::synced)
                .map(ReportedNodeState::replicationId)
                .filter(id -> id.equals(checkpoint.replicationId()) || continuation.equals(Optional.of(id)))
                .isPresent();
    }

    private static boolean isAtLeastAsFar(ObservedNode candidate, ObservedNode other) {
        return candidate
                        .reportedState()
                        .filter(ReportedNodeState::synced)
                        .map(ReportedNodeState::replicationId)
                        .equals(other.reportedState().map(ReportedNodeState::replicationId))
                && candidate.offset() >= other.offset();
    }
}
