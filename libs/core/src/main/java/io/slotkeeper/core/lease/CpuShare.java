package io.slotkeeper.core.lease;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;

/**
 * Estimates the share of a core that an agent can rely on, from the length of the host's run queue. The leader makes
 * leases long enough for that share before any renewal is late. This matters most at a cold start, when there are no
 * renewals to learn from and the JVMs need the most CPU.
 *
 * <pre>
 * runnable threads per core    share    lease at the default setting
 * up to 4                      any      1 s
 * more than 4                  10 %     2 s
 * more than 8                  5 %      4 s
 * more than 16                 2.5 %    8 s
 * </pre>
 *
 * <p>A queue length takes effect when ten consecutive samples show it. Threads that need little CPU time also queue up,
 * but their queue empties within a few samples. The length then stays in effect for 10 s, or for 30 s if contention
 * keeps returning. This class reads no clock.
 */
public final class CpuShare {
    private static final int SAMPLES = 10;
    private static final int UNCONTENDED_THREADS = 4;
    private static final long MAX_MILLICORES = 100;
    private static final long MIN_MILLICORES = 25;
    private static final long HOLD_MILLIS = 10_000;
    private static final long MAX_HOLD_MILLIS = 30_000;

    private final Deque<Double> recent = new ArrayDeque<>();
    private final HoldTime hold = new HoldTime(HOLD_MILLIS, MAX_HOLD_MILLIS);
    private long millicores = Long.MAX_VALUE;
    private long seenNanos;

    /** Adds a sample. Returns the share in millicores, or 0 if the CPUs are not contended. */
    public long sample(double runnablePerCore, long now) {
        recent.addLast(runnablePerCore);
        if (recent.size() > SAMPLES) {
            recent.removeFirst();
        }
        long current = recent.size() < SAMPLES ? Long.MAX_VALUE : shareOf(Collections.min(recent));
        if (current <= millicores || hold.hasPassed(seenNanos, now)) {
            if (current < millicores) {
                hold.onDisturbed(now);
            } else if (current > millicores) {
                hold.onReduced(now);
            }
            millicores = current;
            seenNanos = now;
        }
        return isContended() ? millicores : 0;
    }

    /** Returns whether the current estimate is that the CPUs are contended. */
    public boolean isContended() {
        return millicores != Long.MAX_VALUE;
    }

    /** Returns whether the next sample should be taken soon, because the estimate may be about to fall. */
    public boolean isUnsettled() {
        return recent.size() < SAMPLES || shareOf(recent.getLast()) < millicores;
    }

    private static long shareOf(double runnablePerCore) {
        if (runnablePerCore <= UNCONTENDED_THREADS) {
            return Long.MAX_VALUE;
        }
        long share = MAX_MILLICORES;
        for (int threads = 2 * UNCONTENDED_THREADS; runnablePerCore > threads && share > MIN_MILLICORES; threads *= 2) {
            share /= 2;
        }
        return share;
    }
}
