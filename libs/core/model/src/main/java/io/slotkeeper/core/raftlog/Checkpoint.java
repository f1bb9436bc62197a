package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The committed facts from which {@code ConfirmedWrites} proves that a replica has all confirmed writes of its shard:
 *
 * <ul>
 *   <li>Every write that was confirmed before the checkpoint is at or below {@code offset}.
 *   <li>Every later confirmed write is on at least {@code minAcks} replicas.
 * </ul>
 *
 * @param primaryRunId the primary's process; empty between a promotion and the new primary's first checkpoint
 * @param replicationId the primary's replication ID; empty at the same times
 * @param offset the primary's replication offset, which all members had reached
 * @param minAcks the lowest number of acknowledgments that a client may still wait for
 * @param members the in-sync set, sorted
 * @param replicas what was known of each replica before the checkpoint, sorted by node. Removed replicas stay for a few seconds
 * @param foreignReplicas the number of other servers that replicate from the primary, and therefore answer {@code WAIT}
 * @param safeguards further facts; none until all coordinators can read them
 */
public record Checkpoint(
        String primaryRunId,
        String replicationId,
        long offset,
        int minAcks,
        List<NodeId> members,
        List<ReplicaProcess> replicas,
        int foreignReplicas,
        Safeguards safeguards) {
    public Checkpoint {
        members = members.stream().sorted().toList();
        replicas = replicas.stream()
                .sorted(Comparator.comparing(ReplicaProcess::node))
                .toList();
    }

    /** Returns the state right after a promotion, in which nothing can be proved about any replica. */
    public static Checkpoint pending(int minAcks) {
        return new Checkpoint("", "", 0, minAcks, List.of(), List.of(), 0, Safeguards.NONE);
    }

    public Checkpoint withOffset(long primaryOffset) {
        return new Checkpoint(
                primaryRunId, replicationId, primaryOffset, minAcks, members, replicas, foreignReplicas, safeguards);
    }

    public Checkpoint with(Safeguards others) {
        return new Checkpoint(primaryRunId, replicationId, offset, minAcks, members, replicas, foreignReplicas, others);
    }

    public Checkpoint withBarred(List<NodeId> barred) {
        return with(safeguards.withBarred(barred));
    }

    /**
     * Returns this checkpoint with an empty in-sync set. Its offset and processes remain, so a replica that has only fallen behind
     * can still be proved to have all confirmed writes.
     */
    public Checkpoint withoutMembers(int foreign) {
        return new Checkpoint(
                primaryRunId,
                replicationId,
                offset,
                1,
                List.of(),
                replicas,
                Math.max(foreignReplicas, foreign),
                safeguards);
    }

    /** Returns this checkpoint with the given replicas listed, so that they still count after their removal. */
    public Checkpoint withAdded(List<NodeId> added) {
        List<ReplicaProcess> all = new ArrayList<>(replicas);
        added.forEach(node -> all.add(ReplicaProcess.unknown(node)));
        return new Checkpoint(primaryRunId, replicationId, offset, minAcks, members, all, foreignReplicas, safeguards);
    }

    /** Returns whether this is about the primary's current process and replication stream. */
    public boolean isAbout(ReportedNodeState primary) {
        return primary.runId().equals(primaryRunId) && primary.replicationId().equals(replicationId);
    }

    public boolean isPending() {
        return primaryRunId.isEmpty();
    }

    /** Returns whether the primary was promoted or has restarted, and no round has found its in-sync set yet. */
    public boolean isProvisional() {
        return isPending() || safeguards.predecessor().isPresent();
    }

    /** Returns whether the replication ID names the primary's stream or the one that it has just continued. */
    public boolean hasStream(String id) {
        return replicationId.equals(id)
                || safeguards
                        .predecessor()
                        .filter(former -> former.replicationId().equals(id))
                        .isPresent();
    }

    public Optional<ReplicaProcess> processOf(NodeId node) {
        return replicas.stream().filter(replica -> replica.node().equals(node)).findFirst();
    }
}
