package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.requireActive;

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
    public ApplyOutcome change(ClusterState state) {
        requireActive(state, shard, epoch);
        OptionalLong wanted = required < 0 ? OptionalLong.empty() : OptionalLong.of(required);
        return ApplyOutcome.unpublished(state.withWriteRules(state.writeRules().withRequiredReplicas(shard, wanted))
                .withHistory(atMillis, shard, type(), code, text, Map.of("required", (long) required)));
    }
}
