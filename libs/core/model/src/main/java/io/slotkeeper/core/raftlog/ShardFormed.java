package io.slotkeeper.core.raftlog;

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
    public String subject() {
        return ProposalSubject.shard(shard);
    }

    @Override
    public ApplyOutcome applyTo(ClusterState state) {
        Shard forming = state.map().shard(shard).orElse(null);
        if (forming == null) {
            return ApplyOutcome.rejected(state, RejectReason.UNKNOWN_SHARD, "there is no shard " + shard);
        }
        if (forming.state() != ShardState.FORMING) {
            return ApplyOutcome.rejected(
                    state,
                    RejectReason.WRONG_STATE,
                    "shard " + shard + " is already " + forming.state().label());
        }
        var delta = state.deltaOf("SHARD_FORMED", List.of(forming.withState(ShardState.ACTIVE)));
        String text = (forming.isStandalone()
                        ? "Group " + shard + " serves"
                        : "Shard " + shard + " serves slots " + forming.slots())
                + " from " + forming.primary().address() + " with "
                + forming.replicas().size() + " replicas.";
        return ApplyOutcome.changed(
                state.withMap(delta)
                        .withHistory(atMillis, shard, type(), "SHARD_FORMED", text, Map.of("tookMillis", tookMillis)),
                delta);
    }
}
