package io.slotkeeper.core.agent;

import java.util.OptionalLong;

/**
 * Measures how long a reply has been outstanding. Time before the agent's last stall is not counted, because the agent
 * could not have read a reply during the stall. An agent stalls when its process or host is suspended or its event loop
 * is blocked. Reads no clock.
 */
final class SilenceTracker {
    private final long stallNanos;
    private long lastNanos;
    private long runningSinceNanos;
    /** The send time of the probe that was pending on a connection that has since been dropped. */
    private OptionalLong abandonedNanos = OptionalLong.empty();
    /** The send time of the first probe in the current series of {@code BUSY} replies. */
    private OptionalLong busySinceNanos = OptionalLong.empty();

    /**
     * Creates a tracker.
     *
     * @param stallNanos the gap between two calls that counts as a stall; must exceed the probe interval
     * @param now the current time, as in all other methods
     */
    SilenceTracker(long stallNanos, long now) {
        this.stallNanos = stallNanos;
        this.lastNanos = now;
        this.runningSinceNanos = now;
    }

    /** Records that the agent is running. Must be called for each probe. */
    void markRunning(long now) {
        if (now - lastNanos >= stallNanos) {
            runningSinceNanos = now;
        }
        lastNanos = now;
    }

    /**
     * Records that the connection was dropped with a probe pending. The silence continues, or a spinning node would
     * count as newly busy on each connection.
     */
    void onConnectionDropped(long sentNanos) {
        abandonedNanos = OptionalLong.of(sentNanos);
    }

    /** Records that the node has replied on a new connection or is down. */
    void onSilenceEnded() {
        abandonedNanos = OptionalLong.empty();
    }

    /** Records a {@code BUSY} reply. Such a reply counts as silence, because the script may never end. */
    void onBusyReply(long sentNanos) {
        busySinceNanos = OptionalLong.of(busySinceNanos.orElse(sentNanos));
    }

    /** Records that the node has sent a reply other than {@code BUSY}, or that its connection broke. */
    void clearBusy() {
        busySinceNanos = OptionalLong.empty();
    }

    boolean isBusy() {
        return busySinceNanos.isPresent();
    }

    /**
     * Returns the send time of the oldest probe that got {@code BUSY} or was pending on a dropped connection; otherwise
     * the given time.
     */
    long silentSince(long sentNanos) {
        return busySinceNanos.orElse(abandonedNanos.orElse(sentNanos));
    }

    /** Returns the nanoseconds of silence since the given send time, at least 0. */
    long measureNanos(long sentNanos, long now) {
        markRunning(now);
        return Math.max(0, now - (sentNanos - runningSinceNanos > 0 ? sentNanos : runningSinceNanos));
    }
}
