package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.diagnosis.Checkpoint;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardNames;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMapDelta;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import java.util.List;
import java.util.Map;

/**
 * Replaces a shard's {@link Checkpoint}, and with it the in-sync set. Clients then wait for as many acknowledgments as the set
 * has members, but for at least one.
 *
 * @param shard the shard ID
 * @param epoch the shard epoch that the checkpoint belongs to
 * @param checkpoint the new checkpoint
 * @param atMillis wall-clock time, in milliseconds since 1970
 */
public record CheckpointTaken(String shard, long epoch, Checkpoint checkpoint, long atMillis) implements SlotMapRecord {
    private static final String CODE = "IN_SYNC_SET_CHANGED";

    @Override
    public String subject() {
        return ProposalSubject.inSyncSet(shard);
    }

    @Override
    public ApplyOutcome applyTo(ClusterState state) {
        Shard current = state.map().shard(shard).orElse(null);
        if (current == null || current.epoch() != epoch || current.state() != ShardState.ACTIVE) {
            return ApplyOutcome.rejected(
                    state, RejectReason.STALE_EPOCH, "shard " + shard + " has changed since the checkpoint");
        }
        int acks = Math.max(1, checkpoint.members().size());
        ClusterState next = state.withInSyncSet(shard, checkpoint, acks);
        if (next.map().inSyncSets().equals(state.map().inSyncSets())) {
            return ApplyOutcome.unpublished(next);
        }
        SlotMapDelta delta = state.deltaOf(CODE, List.of(current));
        return ApplyOutcome.changed(
                next.withMap(delta)
                        .withHistory(atMillis, shard, type(), CODE, describe(current), Map.of("acks", (long) acks)),
                delta);
    }

    private String describe(Shard current) {
        List<String> members = current.replicas().stream()
                .filter(replica -> checkpoint.members().contains(replica.id()))
                .map(Node::label)
                .toList();
        return members.isEmpty()
                ? "No replica of " + ShardNames.of(current)
                        + " is in sync, so writes cannot be confirmed until one catches up."
                : "The in-sync set of " + ShardNames.of(current) + " is " + String.join(", ", members) + ". WAIT "
                        + members.size() + " confirms a write.";
    }
}
