package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import java.util.List;
import java.util.Map;

/**
 * Reactivates a lost shard whose slots were reassigned. Its primary is back and claims none of those slots.
 *
 * @param shard the shard id
 * @param atMillis wall-clock time, in milliseconds since 1970
 */
public record ShardRecovered(String shard, long atMillis) implements SlotMapRecord {

    @Override
    public String subject() {
        return ProposalSubject.shard(shard);
    }

    @Override
    public ApplyOutcome applyTo(ClusterState state) {
        Shard lost = state.map().shard(shard).orElse(null);
        if (lost == null || lost.state() != ShardState.LOST) {
            return ApplyOutcome.rejected(state, RejectReason.WRONG_STATE, "shard " + shard + " is not lost");
        }
        var delta = state.deltaOf("SHARD_RECOVERED", List.of(lost.withState(ShardState.ACTIVE)));
        String text = "Shard " + shard + " is back, but has no slots. Run `slotkeeper rebalance` to give it some.";
        return ApplyOutcome.changed(
                state.withMap(delta).withHistory(atMillis, shard, type(), "SHARD_RECOVERED", text, Map.of()), delta);
    }
}
