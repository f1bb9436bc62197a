package io.slotkeeper.agent.process;

import io.slotkeeper.core.lease.CpuShare;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.stream.LongStream;

/**
 * Tracks how much CPU the agent can rely on: the lower of its cgroup limit and its share of a contended host. Both can
 * change at run time. Runs on the agent's event loop and reads files on a worker thread.
 */
public final class CpuLimitWatch {
    private static final long USUALLY_NANOS = 10_000_000_000L;
    private static final long SOONEST_NANOS = 100_000_000;
    private static final long WHILE_LIMITED_NANOS = 1_000_000_000;

    private final Vertx vertx;
    private final Runnable changed;
    private final CpuQuota quota = new CpuQuota(Path.of("/"));
    private final RunQueue runQueue = new RunQueue(Path.of("/"));
    private final CpuShare share = new CpuShare();
    private long lookedNanos = System.nanoTime() - USUALLY_NANOS;
    private long millis;

    private record Reading(long quotaMillis, double runnablePerCore) {}

    public CpuLimitWatch(Vertx vertx, Runnable changed) {
        this.vertx = vertx;
        this.changed = changed;
    }

    /** Returns the limit in thousandths of a core; 0 if there is no limit. */
    public long millis() {
        return millis;
    }

    /**
     * Reads the limit again if a check is due.
     *
     * @param heldUp whether the agent was just scheduled late, which may indicate a new limit or contention
     */
    public void look(boolean heldUp) {
        long now = System.nanoTime();
        if (now - lookedNanos >= intervalNanos(heldUp)) {
            lookedNanos = now;
            vertx.executeBlocking(() -> new Reading(quota.millis(), runQueue.runnablePerCore()), false)
                    .onSuccess(this::found);
        }
    }

    private long intervalNanos(boolean heldUp) {
        if (share.isUnsettled() || (heldUp && millis == 0)) {
            return SOONEST_NANOS;
        }
        return heldUp ? WHILE_LIMITED_NANOS : USUALLY_NANOS;
    }

    private void found(Reading reading) {
        long limit = LongStream.of(reading.quotaMillis, share.sample(reading.runnablePerCore, System.nanoTime()))
                .filter(each -> each > 0)
                .min()
                .orElse(0);
        if (limit != millis) {
            millis = limit;
            changed.run();
        }
    }
}
