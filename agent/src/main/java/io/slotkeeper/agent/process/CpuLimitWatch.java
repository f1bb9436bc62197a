package io.slotkeeper.agent.process;

import io.vertx.core.Vertx;
import java.nio.file.Path;

/** Knows the agent's own processor limit, which may change while it runs. All on the agent's event loop; files are read on a worker. */
public final class CpuLimitWatch {
    private static final long USUALLY_NANOS = 10_000_000_000L;
    private static final long SOONEST_NANOS = 100_000_000;

    private final Vertx vertx;
    private final Runnable changed;
    private final CpuQuota quota = new CpuQuota(Path.of("/"));
    private long lookedNanos = System.nanoTime() - USUALLY_NANOS;
    private long millis;

    public CpuLimitWatch(Vertx vertx, Runnable changed) {
        this.vertx = vertx;
        this.changed = changed;
    }

    /** Thousandths of a core; 0 without a limit. */
    public long millis() {
        return millis;
    }

    /**
     * Looks again if that is due.
     *
     * @param heldUp the agent was just run late: a limit may have set in
     */
    public void look(boolean heldUp) {
        long now = System.nanoTime();
        if (now - lookedNanos >= (heldUp && millis == 0 ? SOONEST_NANOS : USUALLY_NANOS)) {
            lookedNanos = now;
            vertx.executeBlocking(quota::millis, false).onSuccess(this::found);
        }
    }

    private void found(long limit) {
        if (limit != millis) {
            millis = limit;
            changed.run();
        }
    }
}
