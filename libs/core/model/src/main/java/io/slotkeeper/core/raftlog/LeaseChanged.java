package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.requireActive;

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
    public ApplyOutcome change(ClusterState state) {
        requireActive(state, shard, epoch);
        return ApplyOutcome.unpublished(state.withWriteRules(state.writeRules().withLease(shard, leaseMillis))
                .withHistory(atMillis, shard, type(), code, text, Map.of("leaseMillis", leaseMillis)));
    }
}
