package io.slotkeeper.bus.line;

import io.slotkeeper.core.detect.ReportRhythm;
import io.vertx.core.Vertx;
import java.util.function.LongSupplier;

/**
 * Runs something again and again on the context where it was started. Beats that fall into a time in which the process is not run are left
 * out: a periodic timer of Vert.x makes up for all of them at once, when there is least time for it.
 *
 * <p>All rhythms of a process count from one moment, so that their beats fall together: at rest, to be woken costs more than the work.
 */
public final class Rhythm {
    /** From one report of an agent at rest to the next. Whatever else an idle process does, it does at a multiple of this. */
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
     * Begins with a beat almost at once.
     *
     * @param everyMillis from one to the next, at least 1
     */
    public static Rhythm start(Vertx vertx, long everyMillis, Runnable beat) {
        return start(vertx, () -> everyMillis, beat);
    }

    /**
     * The same in a rhythm that may change.
     *
     * @param everyMillis asked at each beat for the time to the next
     */
    public static Rhythm start(Vertx vertx, LongSupplier everyMillis, Runnable beat) {
        Rhythm rhythm = new Rhythm(vertx, everyMillis, beat, System.nanoTime());
        rhythm.plan();
        return rhythm;
    }

    /**
     * Begins with a beat within the time that lies between two.
     *
     * @param everyMillis from one to the next, at least 1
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
        // First: a beat that fails must not be the last.
        plan();
        beat.run();
    }

    /** Milliseconds since the last beat was due. */
    public long lateMillis() {
        return (System.nanoTime() - lastDueNanos) / NANOS_PER_MILLI;
    }

    /** No beat follows. */
    public void stop() {
        ended = true;
        vertx.cancelTimer(timer);
    }
}
