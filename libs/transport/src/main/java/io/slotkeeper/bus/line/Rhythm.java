package io.slotkeeper.bus.line;

import io.slotkeeper.core.detect.ReportRhythm;
import io.vertx.core.Vertx;
import java.util.function.LongSupplier;

/**
 * Runs a task periodically on the Vert.x context on which the timer was started.
 *
 * <p>Ticks that are missed while the process is paused are skipped. A periodic Vert.x timer would run them all at once,
 * just when the process is busiest.
 *
 * <p>All timers of a process are aligned to the same origin, so that their ticks coincide. In an idle process, a
 * wake-up costs more than the work itself.
 */
public final class Rhythm {
    /**
     * The heartbeat interval of an idle agent. All other periodic work of an idle process runs at a multiple of this
     * interval.
     */
    public static final long AT_REST_MILLIS = ReportRhythm.LONGEST_MILLIS;

    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long ORIGIN_NANOS = System.nanoTime();

    private final Vertx vertx;
    private final LongSupplier everyMillis;
    private final Runnable beat;
    private long dueNanos;
    private long lastDueNanos;
    private long timer = -1;
    private boolean ended;

    private Rhythm(Vertx vertx, LongSupplier everyMillis, Runnable beat, long dueNanos) {
        this.vertx = vertx;
        this.everyMillis = everyMillis;
        this.beat = beat;
        this.dueNanos = dueNanos;
    }

    /**
     * Starts a timer whose first tick comes almost immediately.
     *
     * @param everyMillis the interval between ticks; at least 1
     */
    public static Rhythm start(Vertx vertx, long everyMillis, Runnable beat) {
        return start(vertx, () -> everyMillis, beat);
    }

    /**
     * Starts a timer with a variable interval, whose first tick comes almost immediately.
     *
     * @param everyMillis called at each tick for the interval until the next one
     */
    public static Rhythm start(Vertx vertx, LongSupplier everyMillis, Runnable beat) {
        Rhythm rhythm = new Rhythm(vertx, everyMillis, beat, System.nanoTime());
        rhythm.plan();
        return rhythm;
    }

    /**
     * Starts a timer whose first tick comes at the next aligned time, within one interval.
     *
     * @param everyMillis the interval between ticks; at least 1
     */
    public static Rhythm join(Vertx vertx, long everyMillis, Runnable beat) {
        Rhythm rhythm = new Rhythm(vertx, () -> everyMillis, beat, after(System.nanoTime(), everyMillis));
        rhythm.plan();
        return rhythm;
    }

    private static long after(long nanos, long everyMillis) {
        long everyNanos = everyMillis * NANOS_PER_MILLI;
        return nanos + everyNanos - (nanos - ORIGIN_NANOS) % everyNanos;
    }

    private void plan() {
        long millis = (dueNanos - System.nanoTime() + NANOS_PER_MILLI - 1) / NANOS_PER_MILLI;
        timer = vertx.setTimer(Math.max(1, millis), fired -> strike());
    }

    private void strike() {
        if (ended) {
            return;
        }
        lastDueNanos = dueNanos;
        dueNanos = after(dueNanos + Math.max(0, System.nanoTime() - dueNanos), everyMillis.getAsLong());
        // Schedule the next tick first, so that a task that throws does not stop the timer.
        plan();
        beat.run();
    }

    /** Returns the milliseconds since the last tick was due. */
    public long lateMillis() {
        return (System.nanoTime() - lastDueNanos) / NANOS_PER_MILLI;
    }

    /** Stops the timer. */
    public void stop() {
        ended = true;
        vertx.cancelTimer(timer);
    }
}
