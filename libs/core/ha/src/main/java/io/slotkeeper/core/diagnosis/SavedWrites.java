package io.slotkeeper.core.diagnosis;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.raftlog.Checkpoint;
import io.slotkeeper.core.raftlog.Safeguards;
import io.slotkeeper.core.safety.Position;
import io.slotkeeper.core.safety.Position.Contained;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Proves from the nodes' files that a node has all confirmed writes, after the primary has restarted. Pure.
 *
 * <p>A restarted node is <em>complete</em> if the process in the {@link Checkpoint} synced every write to its AOF, or saved its
 * data and exited in order. All confirmed writes are then in one of these places:
 *
 * <ul>
 *   <li>on the primary, if it is complete;
 *   <li>on the replicas that are complete or have kept running, if one of them has reached the checkpoint, and fewer than
 *       {@code minAcks} others may have acknowledged a write.
 * </ul>
 *
 * A node has the proof if it contains the data of those nodes, and no node has more. Nothing shows that a file was not replaced,
 * so every replica that may have confirmed writes must be present for that comparison.
 */
public final class SavedWrites {
    private final ShardView view;
    private final Checkpoint checkpoint;
    private final ConfirmedWrites processes;

    private SavedWrites(ShardView view, Checkpoint checkpoint) {
        this.view = view;
        this.checkpoint = checkpoint;
        this.processes = new ConfirmedWrites(view, checkpoint);
    }

    private static Optional<SavedWrites> of(ShardView view, Predicate<ObservedNode> isFinal) {
        return view.checkpoint()
                .filter(checkpoint -> !checkpoint.isPending()
                        && view.hasPrimaryRestarted()
                        && view.primary().isUpAs(NodeRole.PRIMARY)
                        && awaited(view).isEmpty())
                .map(checkpoint -> new SavedWrites(view, checkpoint))
                .filter(saved ->
                        !view.anyReplica(replica -> !isFinal.test(replica) && !saved.processes.isBarred(replica)));
    }

    /**
     * Returns the nodes whose running process the checkpoint describes, and whether each syncs every write. Only their files can be
     * proof after a restart.
     */
    public static Map<NodeId, Boolean> recordedProcesses(ShardView view) {
        Map<NodeId, Boolean> recorded = new TreeMap<>();
        view.checkpoint()
                .filter(checkpoint -> !checkpoint.isPending())
                .ifPresent(checkpoint -> view.safeguards().persistence().forEach((node, current) -> {
                    if (current.isLike(checkpoint.safeguards().persistence().get(node))) {
                        recorded.put(node, current.syncsEveryWrite());
                    }
                }));
        return recorded;
    }

    /** Returns the nodes that are not up, and may have confirmed writes that the others lack. */
    public static List<ObservedNode> awaited(ShardView view) {
        return view.checkpoint().stream()
                .flatMap(checkpoint -> view.nodes()
                        .filter(node -> !node.isUpWithState())
                        .filter(node -> node.equals(view.primary())
                                || checkpoint.isProvisional()
                                || checkpoint.members().isEmpty()
                                || !new ConfirmedWrites(view, checkpoint).hasAcknowledgedNothing(node)))
                .toList();
    }

    /**
     * Returns whether the restarted primary has all confirmed writes.
     *
     * @param isFinal whether a replica's report was made after the primary's earlier process had exited
     */
    public static boolean isOnPrimary(ShardView view, Predicate<ObservedNode> isFinal) {
        return of(view, isFinal).filter(SavedWrites::isOnPrimary).isPresent();
    }

    /** Returns whether the replica has all confirmed writes, and the restarted primary may not. */
    static boolean isBestReplica(ShardView view, ObservedNode replica, Predicate<ObservedNode> isFinal) {
        return of(view, isFinal)
                .filter(saved -> replica.isUpAs(NodeRole.REPLICA)
                        && !replica.hasDiverged()
                        && saved.containsReplicas(replica)
                        && !saved.isOnPrimary())
                .isPresent();
    }

    private boolean isOnPrimary() {
        return (isComplete(view.primary()) && contains(view.primary(), List.of())) || containsReplicas(view.primary());
    }

    private boolean containsReplicas(ObservedNode candidate) {
        List<ObservedNode> intact = view.replicas().stream()
                .filter(replica ->
                        !replica.hasDiverged() && (isComplete(replica) || processes.holdsAllItAcknowledged(replica)))
                .toList();
        long uncertain = processes.outsiders().size()
                + view.replicas().stream()
                        .filter(replica -> !intact.contains(replica) && !processes.hasAcknowledgedNothing(replica))
                        .count();
        boolean reached = intact.stream()
                .anyMatch(replica -> processes.hasReachedCheckpoint(replica)
                        || (checkpoint.members().contains(replica.id()) && isComplete(replica)));
        return reached && uncertain < checkpoint.minAcks() && contains(candidate, intact);
    }

    private boolean isComplete(ObservedNode node) {
        Safeguards.Persistence before = checkpoint.safeguards().persistence().get(node.id());
        return before != null
                && node.isUpWithState()
                && node.data()
                        .filter(data -> data.isAbout(node.reportedState().orElseThrow()))
                        .filter(before::isCompleteIn)
                        .isPresent();
    }

    /** Returns whether the candidate provably contains the required nodes, and no other node provably has more. */
    private boolean contains(ObservedNode candidate, List<ObservedNode> required) {
        ShardData data = view.data();
        if (!data.isSettled(candidate) || data.isForeign(candidate)) {
            return false;
        }
        Position position = Positions.of(view, candidate);
        return view.nodes()
                .filter(other -> !other.equals(candidate) && other.isUpWithState())
                .filter(other -> required.contains(other) || !data.isForeign(other))
                .allMatch(other -> {
                    // A replica that has kept running may have synced again since its data report, so only its offset
                    // counts.
                    boolean settled = data.isSettled(other)
                            && !(required.contains(other) && processes.holdsAllItAcknowledged(other));
                    Contained contained = position.provablyContains(
                            settled ? Positions.of(view, other) : Positions.withoutMarker(view, other));
                    return contained == Contained.YES
                            || (contained == Contained.UNKNOWN && settled && !required.contains(other));
                });
    }
}
