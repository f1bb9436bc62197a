package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.require;
import static io.slotkeeper.core.raftlog.Preconditions.requireShard;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import java.util.List;
import java.util.Map;

/**
 * Activates a planned shard after verifying that its primary accepts writes and its replicas follow the primary.
 *
 * @param shard the shard id
 * @param tookMillis the time from the plan to the verification
 * @param atMillis wall-clock time, in milliseconds since 1970
 */
public record ShardFormed(String shard, long tookMillis, long atMillis) implements SlotMapRecord {

    @Override
    public ApplyOutcome change(ClusterState state) {
        Shard forming = requireShard(state, shard);
        require(
                forming.state() == ShardState.FORMING,
                RejectReason.WRONG_STATE,
                "shard " + shard + " is already " + forming.state().label());

        String text = (forming.isStandalone()
                        ? "Group " + shard + " serves"
                        : "Shard " + shard + " serves slots " + forming.slots())
                + " from " + forming.primary().address() + " with "
                + forming.replicas().size() + " replicas.";
        return ApplyOutcome.published(state, "SHARD_FORMED", List.of(forming.withState(ShardState.ACTIVE)))
                .withHistory(atMillis, shard, type(), "SHARD_FORMED", text, Map.of("tookMillis", tookMillis));
    }
}
