package io.slotkeeper.agent.guard;

import io.slotkeeper.core.agent.AgentClock;
import io.vertx.core.Vertx;

/** The system's monotonic clock, and the timers of the agent's event loop. */
final class EventLoopClock implements AgentClock {
    private final Vertx vertx;
    private long wakeUpTimer = -1;

    EventLoopClock(Vertx vertx) {
        this.vertx = vertx;
    }

    @Override
    public long nanos() {
        return System.nanoTime();
    }

    @Override
    public void after(long millis, Runnable action) {
        vertx.setTimer(millis, fired -> action.run());
    }

    @Override
    public void wakeAt(long nanos, Runnable action) {
        vertx.cancelTimer(wakeUpTimer);
        long millis = Math.max(1, (nanos - nanos() + 999_999) / 1_000_000);
        wakeUpTimer = vertx.setTimer(millis, fired -> action.run());
    }
}
