package io.slotkeeper.coordinator.control;

import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.OptionalLong;
import java.util.Queue;

/**
 * Defers output that only reports decisions, such as slot map frames and log lines, or other work that can wait.
 *
 * <p>Output normally runs immediately and in order. It is held back for the few milliseconds in which a primary is
 * being replaced: a subscriber that is woken then would take CPU time from the promotion, and could only wait for it
 * anyway. Runs on the control loop's context.
 */
final class DeferredOutput {

    private final Vertx vertx;
    private final long maxHoldMillis;
    private final Queue<Runnable> held = new ArrayDeque<>();
    private OptionalLong timer = OptionalLong.empty();

    DeferredOutput(Vertx vertx, long maxHoldMillis) {
        this.vertx = vertx;
        this.maxHoldMillis = maxHoldMillis;
    }

    /**
     * Holds back all output until {@link #release()} is called or the maximum hold time has passed since the first
     * call.
     */
    void hold() {
        if (timer.isEmpty()) {
            timer = OptionalLong.of(vertx.setTimer(maxHoldMillis, late -> release()));
        }
    }

    void submit(Runnable output) {
        held.add(output);
        if (timer.isEmpty()) {
            release();
        }
    }

    /** Runs all output that was held back. */
    void release() {
        timer.ifPresent(vertx::cancelTimer);
        timer = OptionalLong.empty();
        while (!held.isEmpty()) {
            held.remove().run();
        }
    }
}
