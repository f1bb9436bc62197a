package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import java.util.Map;

/**
 * Sets the maximum lease duration for a shard's primary. A longer duration is committed before the first such lease is
 * granted, so that every later leader knows how long to wait. A shorter duration is committed only after all longer
 * leases have expired.
 *
 * @param shard the shard id
 * @param epoch the shard epoch that the decision was based on
 * @param leaseMillis the maximum lease duration; 0 for the configured duration
 * @param code the stable reason code
 * @param text a one-sentence explanation
 * @param atMillis wall-clock time, in milliseconds since 1970
 */
public record LeaseChanged(String shard, long epoch, long leaseMillis, String code, String text, long atMillis)
        implements SlotMapRecord {

    @Override
    public String subject() {
        return ProposalSubject.lease(shard);
    }

    @Override
    public ApplyOutcome applyTo(ClusterState state) {
        Shard current = state.map().shard(shard).orElse(null);
        if (current == null) {
            return ApplyOutcome.rejected(state, RejectReason.UNKNOWN_SHARD, "there is no shard " + shard);
        }
        if (current.epoch() != epoch) {
            return ApplyOutcome.rejected(
                    state, RejectReason.STALE_EPOCH, "shard " + shard + " is at epoch " + current.epoch());
        }
        if (current.state() != ShardState.ACTIVE) {
            return ApplyOutcome.rejected(
                    state,
                    RejectReason.WRONG_STATE,
                    "shard " + shard + " is " + current.state().label());
        }
        return ApplyOutcome.unpublished(state.withWriteRules(state.writeRules().withLease(shard, leaseMillis))
                .withHistory(atMillis, shard, type(), code, text, Map.of("leaseMillis", leaseMillis)));
    }
}
