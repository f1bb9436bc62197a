package io.slotkeeper.core.agent;

import java.util.OptionalLong;

/** Tracks when the node last restarted, and whether it may have lost data, so that only a leader can let it serve. */
final class RestartTracker {
    private OptionalLong lastNanos = OptionalLong.empty();
    private boolean mayLackData;
    /**
     * Whether the previous process may also have lacked data. In that case, having as much data as that process proves
     * nothing.
     */
    private boolean lackedBefore;

    /** Records that a new process has answered. */
    void onRestart(long now) {
        lastNanos = OptionalLong.of(now);
        lackedBefore = mayLackData;
        mayLackData = true;
    }

    /** Records that the process has keys, and all data that the previous process had. */
    void onDataComplete() {
        mayLackData = mayLackData && lackedBefore;
    }

    /** Records that a leader has allowed the process to serve. */
    void onLeaderApproval() {
        mayLackData = false;
    }

    boolean mayLackData() {
        return mayLackData;
    }

    /** Returns whether the last restart was detected after the given time. */
    boolean hasRestartedAfter(long nanos) {
        return lastNanos.isPresent() && lastNanos.getAsLong() - nanos > 0;
    }
}
