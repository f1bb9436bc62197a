package io.slotkeeper.core.agent;

import java.util.OptionalLong;

/**
 * Tracks a write pause that the leader has requested. The pause keeps the process from accepting writes only until its
 * deadline. A restarted process is no longer paused, so its pause counts as expired at once.
 */
final class PauseDeadline {
    private boolean active;
    private long untilNanos;
    /** Whether the node's previous process exited while its writes were paused. */
    private boolean lostInRestart;

    void begin(long until) {
        active = true;
        untilNanos = until;
    }

    /** Records that a leader has ended the pause. */
    void end() {
        active = false;
        lostInRestart = false;
    }

    /** Clears the pause because it has expired and the node was fenced, or because the node is no longer a primary. */
    void clear() {
        active = false;
    }

    /** Records that the fence that replaced the pause has ended with its process. */
    void onFenceLost() {
        lostInRestart = true;
    }

    void onProcessDown() {
        lostInRestart |= active;
        active = false;
    }

    void onProcessStarted(long now) {
        active = lostInRestart;
        untilNanos = now;
        lostInRestart = false;
    }

    /** Returns whether the pause has not been ended or cleared, even if it has expired. */
    boolean isActive() {
        return active;
    }

    boolean isExpired(long now) {
        return active && now - untilNanos >= 0;
    }

    /** Returns when the pause expires; empty if there is no pause. */
    OptionalLong endNanos() {
        return active ? OptionalLong.of(untilNanos) : OptionalLong.empty();
    }
}
