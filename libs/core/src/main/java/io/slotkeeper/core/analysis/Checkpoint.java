package io.slotkeeper.core.analysis;

import io.slotkeeper.core.map.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The committed facts from which {@link ConfirmedWrites} proves that a replica has all confirmed writes of its shard:
 *
 * <ul>
 *   <li>Every member had all writes up to the checkpoint.
 *   <li>Every later confirmed write is on at least {@code minAcks} replicas.
 * </ul>
 *
 * @param primaryRunId the primary's process; empty between a promotion and the new primary's first checkpoint
 * @param replicationId the primary's replication ID; empty at the same times
 * @param minAcks the lowest number of acknowledgments that a client may still wait for
 * @param members the in-sync set, sorted
 * @param replicas what was known of each replica before the checkpoint, sorted by node. Removed replicas stay for a few seconds
 * @param foreignReplicas the number of other servers that replicate from the primary, and therefore answer {@code WAIT}
 */
public record Checkpoint(
        String primaryRunId,
        String replicationId,
        int minAcks,
        List<NodeId> members,
        List<ReplicaProcess> replicas,
        int foreignReplicas) {
    public Checkpoint {
        members = members.stream().sorted().toList();
        replicas = replicas.stream()
                .sorted(Comparator.comparing(ReplicaProcess::node))
                .toList();
    }

    /** Returns the state right after a promotion, in which nothing can be proved about any replica. */
    public static Checkpoint pending(int minAcks) {
        return new Checkpoint("", "", minAcks, List.of(), List.of(), 0);
    }

    public boolean isPending() {
        return primaryRunId.isEmpty();
    }

    public Optional<ReplicaProcess> processOf(NodeId node) {
        return replicas.stream().filter(replica -> replica.node().equals(node)).findFirst();
    }
}
