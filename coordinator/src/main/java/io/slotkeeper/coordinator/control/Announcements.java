package io.slotkeeper.coordinator.control;

import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.OptionalLong;
import java.util.Queue;

/**
 * What only tells of decisions: frames, log lines. In order, and at once, but for the milliseconds in which a primary is being replaced: every
 * subscriber that is woken then takes a processor from the promotion, and could only wait for it. On the control loop's context.
 */
final class Announcements {

    private final Vertx vertx;
    private final long longestHoldMillis;
    private final Queue<Runnable> held = new ArrayDeque<>();
    private OptionalLong timer = OptionalLong.empty();

    Announcements(Vertx vertx, long longestHoldMillis) {
        this.vertx = vertx;
        this.longestHoldMillis = longestHoldMillis;
    }

    /** Holds them back until {@link #release()}, or for the longest time, counted from the first call. */
    void hold() {
        if (timer.isEmpty()) {
            timer = OptionalLong.of(vertx.setTimer(longestHoldMillis, late -> release()));
        }
    }

    void make(Runnable announcement) {
        held.add(announcement);
        if (timer.isEmpty()) {
            release();
        }
    }

    /** Makes all that were held back. */
    void release() {
        timer.ifPresent(vertx::cancelTimer);
        timer = OptionalLong.empty();
        while (!held.isEmpty()) {
            held.remove().run();
        }
    }
}
