package io.slotkeeper.core.diagnosis;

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
 * <p>{@code WAIT} counts any replica, so being in the in-sync set is not enough. A replica has all confirmed writes if it has reached the {@link Checkpoint}'s offset, and fewer than {@code minAcks} replicas may have acknowledged a write that it lacks. While all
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
    /** What a replica reports after it has discarded its data for a full sync. No command is one byte long. */
    private static final long NO_OFFSET = 1;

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
            return doubtAboutPrimary();
        }
        if (candidate.hasDiverged()) {
            return Optional.of("it has failed to apply commands of its primary");
        }
        long position = positionOf(candidate);
        if (position < checkpoint.offset()) {
            return Optional.of(
                    checkpoint.members().contains(candidate.id())
                            ? "it has restarted or resynced since it was last known to be in sync"
                            : "it is not in the in-sync set");
        }
        List<String> ahead = new ArrayList<>();
        for (ObservedNode other : view.replicas()) {
            boolean reliable = other.id().equals(candidate.id()) || isFinal.test(other);
            if (!reliable || !isNotAhead(other, position)) {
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

    /** A demoted primary has all writes until it syncs from another node. */
    private Optional<String> doubtAboutPrimary() {
        if (view.hasPrimaryRestarted()) {
            return Optional.of("it has restarted");
        }
        return view.primary()
                .reportedState()
                .filter(state ->
                        state.role() == NodeRole.REPLICA && (!checkpoint.isAbout(state) || state.offset() == NO_OFFSET))
                .map(state -> "it has synced from another node");
    }

    private boolean isNotAhead(ObservedNode other, long position) {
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
        long otherPosition = positionOf(other);
        return neverConnected || (otherPosition >= 0 && otherPosition <= position);
    }

    private boolean isSameProcess(ObservedNode replica) {
        return checkpoint
                .processOf(replica.id())
                .filter(process -> process.isProcessOf(replica))
                .isPresent();
    }

    /**
     * Returns how much of the checkpoint's stream the replica holds, or -1 if that is unknown. A partial resync from the restarted
     * primary changes the replication ID, and is possible only at the offset from which that primary has resumed.
     */
    private long positionOf(ObservedNode replica) {
        ReportedNodeState state = replica.reportedState().orElse(null);
        if (state == null || !state.synced() || state.offset() == NO_OFFSET || checkpoint.isPending()) {
            return -1;
        }
        if (state.replicationId().equals(checkpoint.replicationId())) {
            return state.offset();
        }
        return view.primary()
                .reportedState()
                .filter(primary ->
                        primary.isUnverified() && primary.replicationId().equals(state.replicationId()))
                .map(ReportedNodeState::resumePoint)
                .filter(resumed -> resumed.replicationId().equals(checkpoint.replicationId()))
                .map(resumed -> resumed.offset() - 1)
                .orElse(-1L);
    }
}
