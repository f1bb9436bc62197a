package io.slotkeeper.core.lease;

import java.util.OptionalLong;

/**
 * Tracks a write pause that the leader has requested. The pause keeps the process from accepting writes only until its
 * deadline. A restarted process is no longer paused, so its pause counts as expired at once.
 */
final class WritePause {
    private boolean on;
    private long untilNanos;
    private long graceNanos;
    /** Whether the node's previous process exited while its writes were paused. */
    private boolean forgotten;

    void begin(long until, long grace) {
        graceNanos = grace;
        on = true;
        untilNanos = until;
    }

    /** Records that a leader has ended the pause. */
    void end() {
        on = false;
        forgotten = false;
    }

    /** Clears the pause because it has expired and the node was fenced, or because the node is no longer a primary. */
    void lapse() {
        on = false;
    }

    /** Records that the fence that replaced the pause has ended with its process. */
    void fenceLost() {
        forgotten = true;
    }

    void processGone() {
        graceNanos = 0;
        forgotten |= on;
        on = false;
    }

    void processBegun(long now) {
        on = forgotten;
        untilNanos = now;
        forgotten = false;
    }

    /** Returns whether the pause has not been ended or cleared, even if it has expired. */
    boolean isOn() {
        return on;
    }

    boolean isOver(long now) {
        return on && now - untilNanos >= 0;
    }

    /**
     * Returns whether the server's own {@code CLIENT PAUSE} still blocks writes, because it was extended beyond the
     * deadline.
     */
    boolean hasGrace(long now) {
        return on && graceNanos > 0 && now - untilNanos < graceNanos;
    }

    /** Returns when the pause expires; empty if there is no pause. */
    OptionalLong endNanos() {
        return on ? OptionalLong.of(untilNanos) : OptionalLong.empty();
    }
}
