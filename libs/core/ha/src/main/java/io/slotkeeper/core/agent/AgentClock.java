package io.slotkeeper.core.agent;

/** The agent's monotonic clock and its timers. Actions run on the agent's thread, and never after the agent has stopped. */
public interface AgentClock {
    long nanos();

    /** Runs an action after a delay. */
    void after(long millis, Runnable action);

    /** Runs an action when the clock shows this time, in place of the action of the previous call. */
    void wakeAt(long nanos, Runnable action);
}
