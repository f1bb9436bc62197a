package io.slotkeeper.core.record;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.record.ApplyOutcome.RejectReason;
import java.util.Map;

/**
 * Decides how long the leases of a shard's primary may be. A longer one is in the log before it is granted, so that every later
 * leader knows for how long it has to wait; a shorter one, when no longer one is left.
 *
 * @param shard shard id
 * @param epoch shard epoch that the decision was based on
 * @param leaseMillis the longest lease; 0 for that of the settings
 * @param code stable reason code
 * @param text one sentence
 * @param atMillis wall-clock time, milliseconds since 1970
 */
public record LeaseChanged(String shard, long epoch, long leaseMillis, String code, String text, long atMillis)
        implements SlotMapRecord {

    @Override
    public String subject() {
        return ProposalSubject.lease(shard);
    }

    @Override
    public ApplyOutcome applyTo(ClusterState state) {
        Shard present = state.map().shard(shard).orElse(null);
        if (present == null) {
            return ApplyOutcome.rejected(state, RejectReason.UNKNOWN_SHARD, "there is no shard " + shard);
        }
        if (present.epoch() != epoch) {
            return ApplyOutcome.rejected(
                    state, RejectReason.STALE_EPOCH, "shard " + shard + " is at epoch " + present.epoch());
        }
        if (present.state() != ShardState.ACTIVE) {
            return ApplyOutcome.rejected(
                    state,
                    RejectReason.WRONG_STATE,
                    "shard " + shard + " is " + present.state().label());
        }
        return ApplyOutcome.unpublished(
                state.withMaintenance(state.maintenance().withLease(shard, leaseMillis))
                        .withHistory(atMillis, shard, type(), code, text, Map.of("leaseMillis", leaseMillis)));
    }
}
