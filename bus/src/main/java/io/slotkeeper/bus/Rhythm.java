package io.slotkeeper.bus;

import io.vertx.core.Vertx;
import java.util.function.LongSupplier;

/**
 * Runs something again and again on the context where it was started. Beats that fall into a time in which the process is not run are left
 * out: a periodic timer of Vert.x makes up for all of them at once, when there is least time for it.
 */
public final class Rhythm {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final Vertx vertx;
    private final LongSupplier everyMillis;
    private final Runnable beat;
    private long dueNanos;
    private long lastDueNanos;
    private long timer = -1;
    private boolean ended;

    private Rhythm(Vertx vertx, LongSupplier everyMillis, Runnable beat) {
        this.vertx = vertx;
        this.everyMillis = everyMillis;
        this.beat = beat;
        this.dueNanos = System.nanoTime();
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
        Rhythm rhythm = new Rhythm(vertx, everyMillis, beat);
        rhythm.plan();
        return rhythm;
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
        long late = System.nanoTime() - dueNanos;
        long everyNanos = everyMillis.getAsLong() * NANOS_PER_MILLI;
        dueNanos += everyNanos * (1 + Math.max(0, late) / everyNanos);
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
