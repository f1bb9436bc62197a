package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.NodeId;
import java.util.List;

/** A {@link Checkpoint} in the format of release 0.3. Its {@link Safeguards} are stored separately. */
public record StoredCheckpoint(
        String primaryRunId,
        String replicationId,
        long offset,
        int minAcks,
        List<NodeId> members,
        List<ReplicaProcess> replicas,
        int foreignReplicas) {

    static StoredCheckpoint of(Checkpoint checkpoint) {
        return new StoredCheckpoint(
                checkpoint.primaryRunId(),
                checkpoint.replicationId(),
                checkpoint.offset(),
                checkpoint.minAcks(),
                checkpoint.members(),
                checkpoint.replicas(),
                checkpoint.foreignReplicas());
    }

    Checkpoint with(Safeguards safeguards) {
        return new Checkpoint(
                primaryRunId, replicationId, offset, minAcks, members, replicas, foreignReplicas, safeguards);
    }
}
