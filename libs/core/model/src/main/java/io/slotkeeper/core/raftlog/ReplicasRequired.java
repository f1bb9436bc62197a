package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Sets {@code min-replicas-to-write} for a shard. Under {@code write-safety strict}, this setting lets a primary that
 * is cut off reject writes by itself. A new primary starts with 0.
 *
 * @param shard the shard id
 * @param epoch the shard epoch that the decision was based on
 * @param required 0 or 1; -1 leaves the setting to the operator
 * @param code the stable reason code
 * @param text a one-sentence explanation
 * @param atMillis wall-clock time, in milliseconds since 1970
 */
public record ReplicasRequired(String shard, long epoch, int required, String code, String text, long atMillis)
        implements SlotMapRecord {
    /** Leaves the setting to the operator. */
    public static final int UNMANAGED = -1;

    @Override
    public String subject() {
        return "replicas " + shard;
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
        OptionalLong wanted = required < 0 ? OptionalLong.empty() : OptionalLong.of(required);
        return ApplyOutcome.unpublished(state.withWriteRules(state.writeRules().withRequiredReplicas(shard, wanted))
                .withHistory(atMillis, shard, type(), code, text, Map.of("required", (long) required)));
    }
}
