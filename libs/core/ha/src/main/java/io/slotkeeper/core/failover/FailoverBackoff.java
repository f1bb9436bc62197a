package io.slotkeeper.core.failover;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.ElectionAborted;
import io.slotkeeper.core.raftlog.PrimaryActivated;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import java.util.HashMap;
import java.util.Map;

/**
 * Applies exponential backoff to a shard whose failovers keep being aborted. The first retries, one for each replica,
 * start at once, because the next candidate may succeed. After that the delay doubles, up to {@link #MAX_DELAY_MILLIS}.
 *
 * <p>Without the backoff, a persistent cause would be retried, recorded and published as fast as the Raft log commits,
 * and would push all other events out of the history.
 */
final class FailoverBackoff {
    static final long MAX_DELAY_MILLIS = 30_000;

    private static final long MIN_DELAY_MILLIS = 200;
    private static final int MAX_DOUBLINGS = 8;
    private static final long RESET_AFTER_MILLIS = 2 * MAX_DELAY_MILLIS;

    private final ClusterModel context;
    private final Map<String, Failures> byShard = new HashMap<>();

    private record Failures(int count, long lastNanos) {}

    FailoverBackoff(ClusterModel context) {
        this.context = context;
    }

    boolean isBackingOff(Shard shard) {
        Failures failures = byShard.get(shard.id());
        return failures != null && context.now().millisSince(failures.lastNanos) < delayMillis(failures.count, shard);
    }

    private static long delayMillis(int count, Shard shard) {
        int doublings = count - shard.replicas().size() - 1;
        return doublings < 0 ? 0 : Math.min(MAX_DELAY_MILLIS, MIN_DELAY_MILLIS << Math.min(doublings, MAX_DOUBLINGS));
    }

    /**
     * Counts an aborted failover, and resets the count when a primary is activated.
     *
     * @param before the state before the record, which still contains the election that the record ends
     */
    void onApplied(SlotMapRecord record, ClusterState before) {
        if (record instanceof PrimaryActivated activated) {
            byShard.remove(activated.shard());
        } else if (record instanceof ElectionAborted aborted && before.isFailover(aborted.shard(), aborted.epoch())) {
            Failures last = byShard.get(aborted.shard());
            boolean consecutive = last != null && context.now().millisSince(last.lastNanos) < RESET_AFTER_MILLIS;
            byShard.put(
                    aborted.shard(),
                    new Failures(consecutive ? last.count + 1 : 1, context.now().nanos()));
        }
    }
}
