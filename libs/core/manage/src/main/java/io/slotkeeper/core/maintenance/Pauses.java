package io.slotkeeper.core.maintenance;

import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.raftlog.MaintenanceRecord.MaintenanceEnded;
import io.slotkeeper.core.raftlog.MaintenanceRecord.MaintenancePaused;
import io.slotkeeper.core.raftlog.MaintenanceRecord.PauseTimeUpdated;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import java.util.HashMap;
import java.util.Map;

/**
 * Counts down maintenance pauses and ends them, so that a forgotten pause does no lasting harm. The leader counts on
 * its own monotonic clock, and periodically commits the remaining time. The next leader continues from that value, so
 * no wall clock is involved. A leader change extends a pause by at most {@link #COMMIT_INTERVAL_MILLIS}.
 */
public final class Pauses {
    static final long COMMIT_INTERVAL_MILLIS = 10_000;

    private final LoopContext context;
    private final Map<String, Countdown> countdowns = new HashMap<>();

    /** When a pause ends, and when its remaining time was last committed; both on this leader's clock. */
    private record Countdown(long endNanos, long committedNanos) {}

    public Pauses(LoopContext context) {
        this.context = context;
    }

    /** Resumes the countdowns from the remaining times that the previous leader has committed. */
    public void begin() {
        context.state().maintenance().pauses().forEach((shard, pause) -> count(shard, pause.remainingMillis()));
    }

    private void count(String shard, long leftMillis) {
        countdowns.put(
                shard,
                new Countdown(
                        context.now().nanosAfter(leftMillis), context.now().nanos()));
    }

    public void onApplied(SlotMapRecord record) {
        if (record instanceof MaintenancePaused paused) {
            count(paused.shard(), paused.forMillis());
        }
        countdowns.keySet().retainAll(context.state().maintenance().pauses().keySet());
    }

    public void tick() {
        Map.copyOf(countdowns).forEach((shard, count) -> {
            if (leftMillis(shard) == 0) {
                context.propose(
                        new MaintenanceEnded(shard, "PAUSE_OVER", context.now().epochMillis()));
            } else if (context.now().millisSince(count.committedNanos) >= COMMIT_INTERVAL_MILLIS
                    && context.propose(new PauseTimeUpdated(shard, leftMillis(shard)))) {
                countdowns.put(
                        shard, new Countdown(count.endNanos, context.now().nanos()));
            }
        });
    }

    /**
     * Returns the remaining time of a pause, rounded up; 0 if there is no pause. A follower returns the value that the
     * leader has last committed.
     */
    public long leftMillis(String shard) {
        Countdown count = countdowns.get(shard);
        if (count != null) {
            return Math.max(0, (count.endNanos - context.now().nanos() + 999_999) / 1_000_000);
        }
        var pause = context.state().maintenance().pauses().get(shard);
        return pause == null ? 0 : pause.remainingMillis();
    }
}
