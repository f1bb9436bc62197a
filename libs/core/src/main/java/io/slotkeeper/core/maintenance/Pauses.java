package io.slotkeeper.core.maintenance;

import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.record.MaintenanceEnded;
import io.slotkeeper.core.record.MaintenancePaused;
import io.slotkeeper.core.record.PauseCounted;
import io.slotkeeper.core.record.SlotMapRecord;
import java.util.HashMap;
import java.util.Map;

/**
 * Counts down maintenance pauses and ends them, so that a forgotten pause does no lasting harm. The leader counts on
 * its own monotonic clock, and periodically commits the remaining time. The next leader continues from that value, so
 * no wall clock is involved. A leader change extends a pause by at most {@link #COUNT_EVERY_MILLIS}.
 */
public final class Pauses {
    static final long COUNT_EVERY_MILLIS = 10_000;

    private final LoopContext context;
    private final Map<String, Count> counts = new HashMap<>();

    /** When a pause ends, and when its remaining time was last committed; both on this leader's clock. */
    private record Count(long endNanos, long writtenNanos) {}

    public Pauses(LoopContext context) {
        this.context = context;
    }

    /** Resumes the countdowns from the remaining times that the previous leader has committed. */
    public void begin() {
        context.state().maintenance().pauses().forEach((shard, pause) -> count(shard, pause.leftMillis()));
    }

    private void count(String shard, long leftMillis) {
        counts.put(
                shard,
                new Count(context.now().nanosAfter(leftMillis), context.now().nanos()));
    }

    public void applied(SlotMapRecord record) {
        if (record instanceof MaintenancePaused paused) {
            count(paused.shard(), paused.forMillis());
        }
        counts.keySet().retainAll(context.state().maintenance().pauses().keySet());
    }

    public void tick() {
        Map.copyOf(counts).forEach((shard, count) -> {
            if (leftMillis(shard) == 0) {
                context.propose(
                        new MaintenanceEnded(shard, "PAUSE_OVER", context.now().epochMillis()));
            } else if (context.now().millisSince(count.writtenNanos) >= COUNT_EVERY_MILLIS
                    && context.propose(new PauseCounted(shard, leftMillis(shard)))) {
                counts.put(shard, new Count(count.endNanos, context.now().nanos()));
            }
        });
    }

    /**
     * Returns the remaining time of a pause, rounded up; 0 if there is no pause. A follower returns the value that the
     * leader has last committed.
     */
    public long leftMillis(String shard) {
        Count count = counts.get(shard);
        if (count != null) {
            return Math.max(0, (count.endNanos - context.now().nanos() + 999_999) / 1_000_000);
        }
        var pause = context.state().maintenance().pauses().get(shard);
        return pause == null ? 0 : pause.leftMillis();
    }
}
