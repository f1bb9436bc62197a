package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.require;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reactivates a lost shard whose slots were reassigned. Its primary is back and claims none of those slots.
 *
 * @param shard the shard id
 * @param atMillis wall-clock time, in milliseconds since 1970
 */
public record ShardRecovered(String shard, long atMillis) implements SlotMapRecord {

    @Override
    public ApplyOutcome change(ClusterState state) {
        Optional<Shard> lost = state.map().shard(shard).filter(known -> known.state() == ShardState.LOST);
        Shard active = require(lost, RejectReason.WRONG_STATE, "shard " + shard + " is not lost")
                .withState(ShardState.ACTIVE);
        String text = "Shard " + shard + " is back, but has no slots. Run `slotkeeper rebalance` to give it some.";
        return ApplyOutcome.published(state, "SHARD_RECOVERED", List.of(active))
                .withHistory(atMillis, shard, type(), "SHARD_RECOVERED", text, Map.of());
    }
}
