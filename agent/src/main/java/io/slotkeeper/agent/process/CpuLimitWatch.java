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
    private static final long NORMAL_INTERVAL_NANOS = 10_000_000_000L;
    private static final long MIN_INTERVAL_NANOS = 100_000_000;
    private static final long LIMITED_INTERVAL_NANOS = 1_000_000_000;

    /**
     * The time between the samples that confirm a long run queue. They have their own timer, because a sample right
     * after a heartbeat also counts the threads which that heartbeat has woken.
     */
    private static final long CONFIRM_INTERVAL_MILLIS = 20;

    private final Vertx vertx;
    private final Runnable onChange;
    private final CpuQuota quota = new CpuQuota(Path.of("/"));
    private final RunQueue runQueue = new RunQueue(Path.of("/"));
    private final CpuShare share = new CpuShare();
    private long lastCheckNanos = System.nanoTime() - NORMAL_INTERVAL_NANOS;
    private long quotaMillicores;
    private long millicores;

    private record Reading(long quotaMillicores, double runnablePerCore) {}

    public CpuLimitWatch(Vertx vertx, Runnable onChange) {
        this.vertx = vertx;
        this.onChange = onChange;
    }

    /** Returns the limit in thousandths of a core; 0 if there is no limit. */
    public long millicores() {
        return millicores;
    }

    /**
     * Reads the limit again if a check is due.
     *
     * @param delayed whether the agent was just scheduled late, which may indicate a new limit or contention
     */
    public void checkIfDue(boolean delayed) {
        if (System.nanoTime() - lastCheckNanos >= intervalNanos(delayed)) {
            lastCheckNanos = System.nanoTime();
            vertx.executeBlocking(() -> new Reading(quota.millicores(), runQueue.runnablePerCore()), false)
                    .onSuccess(this::onReading);
        }
    }

    private void confirm() {
        lastCheckNanos = System.nanoTime();
        vertx.executeBlocking(runQueue::runnablePerCore, false).onSuccess(this::onSample);
    }

    private long intervalNanos(boolean delayed) {
        if (delayed && millicores == 0) {
            return MIN_INTERVAL_NANOS;
        }
        return delayed || share.isContended() ? LIMITED_INTERVAL_NANOS : NORMAL_INTERVAL_NANOS;
    }

    private void onReading(Reading reading) {
        quotaMillicores = reading.quotaMillicores;
        onSample(reading.runnablePerCore);
    }

    private void onSample(double runnablePerCore) {
        long limit = LongStream.of(quotaMillicores, share.sample(runnablePerCore, System.nanoTime()))
                .filter(each -> each > 0)
                .min()
                .orElse(0);
        if (limit != millicores) {
            millicores = limit;
            onChange.run();
        }
        if (share.isUnsettled()) {
            vertx.setTimer(CONFIRM_INTERVAL_MILLIS, fired -> confirm());
        }
    }
}
