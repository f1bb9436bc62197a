package io.slotkeeper.core.diagnosis;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SyncGuard;
import io.slotkeeper.core.raftlog.Checkpoint;
import io.slotkeeper.core.raftlog.ReplicaProcess;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Proves that a node has all confirmed writes of its shard. Pure.
 *
 * <p>{@code WAIT} counts any replica, so being in the in-sync set is not enough. A replica has all confirmed writes if it has reached the {@link Checkpoint}'s offset, and fewer than {@code minAcks} replicas may have acknowledged a write that it lacks. While all
 * replicas are in the set, that is true of each of them. Otherwise the other replicas must be ruled out:
 *
 * <pre>
 * the other replica                                                  may be ahead
 * has been down or frozen since before the checkpoint          no
 *   is barred from connecting                                    no
 *   has run one process since, which has never connected         no
 *   has run one process since, with the same or a lower offset   no
 *   is silent, has restarted, runs a full sync, or is foreign    yes
 * </pre>
 *
 * <p>After a restart of the primary, the nodes' files may be proof instead; see {@link SavedWrites}.
 */
public final class ConfirmedWrites {
    /** What a replica reports after it has discarded its data for a full sync. No command is one byte long. */
    private static final long NO_OFFSET = 1;

    private final ShardView view;
    private final Checkpoint checkpoint;

    ConfirmedWrites(ShardView view, Checkpoint checkpoint) {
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
        return doubtWithoutFiles(view, candidate, isFinal)
                .filter(doubt -> !SavedWrites.isBestReplica(view, candidate, isFinal));
    }

    /** Like {@link #doubt(ShardView, ObservedNode, Predicate)}, but only running processes count as proof. */
    public static Optional<String> doubtWithoutFiles(
            ShardView view, ObservedNode candidate, Predicate<ObservedNode> isFinal) {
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
        if (!hasReachedCheckpoint(candidate)) {
            return Optional.of(
                    checkpoint.members().contains(candidate.id())
                            ? "it has restarted or resynced since it was last known to be in sync"
                            : "it is not in the in-sync set");
        }
        List<String> ahead = new ArrayList<>();
        for (ObservedNode other : view.replicas()) {
            boolean reliable = other.id().equals(candidate.id()) || isFinal.test(other);
            if (!isBarred(other) && !(reliable && isNotAhead(other, candidate))) {
                ahead.add(other.name());
            }
        }
        ahead.addAll(outsiders());
        return ahead.size() < checkpoint.minAcks()
                ? Optional.empty()
                : Optional.of(String.join(" and ", ahead) + " may have acknowledged writes that it lacks");
    }

    /** Returns a name for each server that may have acknowledged writes, and is not in the shard. */
    List<String> outsiders() {
        return Stream.concat(
                        checkpoint.replicas().stream()
                                .filter(former -> view.replica(former.node()).isEmpty() && !isBarred(former.node()))
                                .map(former -> "a removed replica"),
                        Collections.nCopies(checkpoint.foreignReplicas(), "a foreign replica").stream())
                .toList();
    }

    /** Returns whether the replica's process has all writes that were confirmed before the checkpoint. */
    boolean hasReachedCheckpoint(ObservedNode replica) {
        long position = positionOf(replica);
        return position >= checkpoint.offset()
                || (position >= 0
                        && checkpoint
                                .safeguards()
                                .predecessor()
                                .filter(former -> former.holders().contains(replica.id()))
                                .isPresent()
                        && replica.runs(processBefore(replica)));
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

    private boolean isNotAhead(ObservedNode other, ObservedNode candidate) {
        return hasAcknowledgedNothing(other)
                || (holdsAllItAcknowledged(other)
                        && !followsPredecessor(candidate)
                        && positionOf(other) <= positionOf(candidate));
    }

    /** Such a replica has no write of the current primary, even if the previous primary's writes give it a higher offset. */
    private boolean followsPredecessor(ObservedNode replica) {
        String stream =
                replica.reportedState().map(ReportedNodeState::replicationId).orElse("");
        return checkpoint.hasStream(stream) && !stream.equals(checkpoint.replicationId());
    }

    /** Returns whether the replica has acknowledged no write since the checkpoint. */
    boolean hasAcknowledgedNothing(ObservedNode replica) {
        ReplicaProcess before = processBefore(replica);
        if (isBarred(replica) || replica.isAbsentSince(before)) {
            return true;
        }
        if (!replica.isUpWithState() || !replica.continues(before)) {
            return false;
        }
        ReportedNodeState state = replica.reportedState().orElseThrow();
        String stream = state.replicationId();
        return !stream.equals(checkpoint.replicationId())
                && (stream.equals(before.replicationId())
                        || checkpoint.hasStream(stream)
                        || replica.data()
                                .filter(data -> data.isAbout(state) && data.noWritesSinceStart())
                                .isPresent());
    }

    /** Returns whether the replica's running process has every write that the replica has acknowledged since the checkpoint. */
    boolean holdsAllItAcknowledged(ObservedNode replica) {
        return replica.isUpAs(NodeRole.REPLICA)
                && replica.continues(processBefore(replica))
                && positionOf(replica) >= 0;
    }

    boolean isBarred(ObservedNode replica) {
        return isBarred(replica.id());
    }

    /** The bar is void if the primary's process was seen without it. */
    private boolean isBarred(NodeId replica) {
        return checkpoint.safeguards().barred().contains(replica)
                && view.primary()
                        .reportedState()
                        .filter(state -> state.runId().equals(checkpoint.primaryRunId())
                                && state.syncGuard() != SyncGuard.BARRED)
                        .isEmpty();
    }

    private ReplicaProcess processBefore(ObservedNode replica) {
        return checkpoint.processOf(replica.id()).orElseGet(() -> ReplicaProcess.unknown(replica.id()));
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
        if (checkpoint.hasStream(state.replicationId())) {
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
