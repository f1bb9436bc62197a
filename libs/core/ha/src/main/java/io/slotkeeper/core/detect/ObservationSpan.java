package io.slotkeeper.core.detect;

import io.slotkeeper.core.protocol.Heartbeat;

/**
 * Tracks how long an agent has watched its node without a gap. A server can start, acknowledge writes and die again while its agent
 * is stalled, so a report must not claim that the node was absent during that time. This class reads no clock.
 */
public final class ObservationSpan {
    /** A longer time between two reports means that the agent was stalled. */
    static final long MAX_GAP_NANOS = (Heartbeat.MAX_INTERVAL_MILLIS + 200) * 1_000_000;

    private boolean begun;
    private long sinceNanos;
    private long lastNanos;

    /** Records a report, and returns the longest absence of the node that it may state, in microseconds. */
    public long onReport(long now) {
        if (!begun || now - lastNanos > MAX_GAP_NANOS) {
            sinceNanos = now;
        }
        begun = true;
        lastNanos = now;
        // Never 0, which would mean that the node responds.
        return (now - sinceNanos) / 1000 + 1;
    }
}
