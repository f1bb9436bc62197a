package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.require;

import io.slotkeeper.core.codec.AddedField;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardNames;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.FeatureLevel;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Replaces a shard's {@link Checkpoint}, and with it the in-sync set. Clients then wait for as many acknowledgments as the set
 * has members, but for at least one. A provisional checkpoint leaves that number as it is.
 *
 * @param shard the shard ID
 * @param epoch the shard epoch that the checkpoint belongs to
 * @param stored the new checkpoint
 * @param atMillis wall-clock time, in milliseconds since 1970
 * @param safeguards the rest of the checkpoint; empty below {@link FeatureLevel#V0_4}
 */
public record CheckpointTaken(
        String shard,
        long epoch,
        StoredCheckpoint stored,
        long atMillis,
        @AddedField Optional<Safeguards> safeguards) implements SlotMapRecord {
    private static final String CODE = "IN_SYNC_SET_CHANGED";

    public CheckpointTaken(String shard, long epoch, Checkpoint checkpoint, long atMillis) {
        this(
                shard,
                epoch,
                StoredCheckpoint.of(checkpoint),
                atMillis,
                Optional.of(checkpoint.safeguards()).filter(any -> !any.equals(Safeguards.NONE)));
    }

    public Checkpoint checkpoint() {
        return stored.with(safeguards.orElse(Safeguards.NONE));
    }

    @Override
    public ApplyOutcome change(ClusterState state) {
        Shard current = require(
                state.map().shard(shard).filter(known -> known.epoch() == epoch && known.state() == ShardState.ACTIVE),
                RejectReason.STALE_EPOCH,
                "shard " + shard + " has changed since the checkpoint");
        Checkpoint checkpoint = checkpoint();
        int acks = checkpoint.isProvisional()
                ? state.map().acksOf(current).orElse(1)
                : Math.max(1, checkpoint.members().size());
        ClusterState next = withBarInHistory(state, current).withInSyncSet(shard, checkpoint, acks);
        return next.map().inSyncSets().equals(state.map().inSyncSets())
                ? ApplyOutcome.unpublished(next)
                : ApplyOutcome.published(next, CODE, List.of(current))
                        .withHistory(atMillis, shard, type(), CODE, describe(current), Map.of("acks", (long) acks));
    }

    private ClusterState withBarInHistory(ClusterState state, Shard current) {
        List<NodeId> before =
                state.checkpoint(shard).map(old -> old.safeguards().barred()).orElse(List.of());
        List<NodeId> barred = checkpoint().safeguards().barred();
        if (before.containsAll(barred)) {
            return state;
        }
        String names = current.replicas().stream()
                .filter(replica -> barred.contains(replica.id()))
                .map(Node::label)
                .collect(Collectors.joining(", "));
        String text = "The primary of " + ShardNames.of(current) + " bars " + names
                + " from connecting, so that a failover need not wait."
                + " A barred replica joins with a full sync when it is back.";
        return state.withHistory(atMillis, shard, type(), "REPLICAS_BARRED", text, Map.of());
    }

    private String describe(Shard current) {
        List<String> members = current.replicas().stream()
                .filter(replica -> stored.members().contains(replica.id()))
                .map(Node::label)
                .toList();
        return members.isEmpty()
                ? "No replica of " + ShardNames.of(current)
                        + " is in sync, so writes cannot be confirmed until one catches up."
                : "The in-sync set of " + ShardNames.of(current) + " is " + String.join(", ", members) + ". WAIT "
                        + members.size() + " confirms a write.";
    }
}
