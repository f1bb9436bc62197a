package io.slotkeeper.bus.connection;

import io.slotkeeper.core.protocol.Heartbeat;
import io.vertx.core.Vertx;
import java.util.function.LongSupplier;

/**
 * Runs a task periodically on the Vert.x context on which the timer was started.
 *
 * <p>Ticks that are missed while the process is paused are skipped. A periodic Vert.x timer would run them all at once,
 * just when the process is busiest.
 *
 * <p>All timers with the same {@link Pace} are aligned to one origin, so that their ticks coincide. In an idle process, a
 * wake-up costs more than the work itself.
 */
public final class PeriodicTimer {
    /**
     * The heartbeat interval of an idle agent. All other periodic work of an idle process runs at a multiple of this
     * interval.
     */
    public static final long IDLE_INTERVAL_MILLIS = Heartbeat.MAX_INTERVAL_MILLIS;

    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long ORIGIN_NANOS = System.nanoTime();

    private final long originNanos = ORIGIN_NANOS - Pace.current().offsetMillis() * NANOS_PER_MILLI;
    private final Vertx vertx;
    private final LongSupplier intervalMillis;
    private final Runnable task;
    private long dueNanos;
    private long lastDueNanos;
    private long timer = -1;
    private boolean stopped;

    private PeriodicTimer(Vertx vertx, LongSupplier intervalMillis, Runnable task) {
        this.vertx = vertx;
        this.intervalMillis = intervalMillis;
        this.task = task;
        this.dueNanos = System.nanoTime();
    }

    /**
     * Starts a timer whose first tick comes almost immediately.
     *
     * @param intervalMillis the interval between ticks; at least 1
     */
    public static PeriodicTimer start(Vertx vertx, long intervalMillis, Runnable task) {
        return start(vertx, () -> intervalMillis, task);
    }

    /**
     * Starts a timer with a variable interval, whose first tick comes almost immediately.
     *
     * @param intervalMillis called at each tick for the interval until the next one
     */
    public static PeriodicTimer start(Vertx vertx, LongSupplier intervalMillis, Runnable task) {
        PeriodicTimer periodic = new PeriodicTimer(vertx, intervalMillis, task);
        periodic.schedule();
        return periodic;
    }

    /**
     * Starts a timer for background work, whose first tick comes at the next aligned time, within one interval.
     *
     * @param intervalMillis the interval between ticks; at least 1
     */
    public static PeriodicTimer startAligned(Vertx vertx, long intervalMillis, Runnable task) {
        Pace pace = Pace.current();
        PeriodicTimer periodic = new PeriodicTimer(vertx, () -> pace.lengthen(intervalMillis), task);
        periodic.dueNanos = periodic.nextAligned(periodic.dueNanos, intervalMillis);
        periodic.schedule();
        return periodic;
    }

    private long nextAligned(long nanos, long intervalMillis) {
        long intervalNanos = intervalMillis * NANOS_PER_MILLI;
        return nanos + intervalNanos - (nanos - originNanos) % intervalNanos;
    }

    private void schedule() {
        long millis = (dueNanos - System.nanoTime() + NANOS_PER_MILLI - 1) / NANOS_PER_MILLI;
        timer = vertx.setTimer(Math.max(1, millis), fired -> fire());
    }

    private void fire() {
        if (stopped) {
            return;
        }
        lastDueNanos = dueNanos;
        dueNanos = nextAligned(dueNanos + Math.max(0, System.nanoTime() - dueNanos), intervalMillis.getAsLong());
        // Schedule the next tick first, so that a task that throws does not stop the timer.
        schedule();
        task.run();
    }

    /** Returns the milliseconds since the last tick was due. */
    public long lateMillis() {
        return (System.nanoTime() - lastDueNanos) / NANOS_PER_MILLI;
    }

    /** Stops the timer. */
    public void stop() {
        stopped = true;
        vertx.cancelTimer(timer);
    }
}
