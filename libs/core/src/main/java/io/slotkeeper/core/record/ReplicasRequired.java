package io.slotkeeper.core.record;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.record.ApplyOutcome.RejectReason;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Decides how many replicas in time a write needs: the server's own fence of {@code write-safety strict}. A new primary
 * begins with none.
 *
 * @param shard shard id
 * @param epoch shard epoch that the decision was based on
 * @param required 0 or 1; -1 leaves the setting to whoever runs the nodes
 * @param code stable reason code
 * @param text one sentence
 * @param atMillis wall-clock time, milliseconds since 1970
 */
public record ReplicasRequired(String shard, long epoch, int required, String code, String text, long atMillis)
        implements SlotMapRecord {
    /** The setting is left to whoever runs the nodes. */
    public static final int UNMANAGED = -1;

    @Override
    public String subject() {
        return "replicas " + shard;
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
        OptionalLong wanted = required < 0 ? OptionalLong.empty() : OptionalLong.of(required);
        return ApplyOutcome.unpublished(
                state.withMaintenance(state.maintenance().withRequiredReplicas(shard, wanted))
                        .withHistory(atMillis, shard, type(), code, text, Map.of("required", (long) required)));
    }
}
