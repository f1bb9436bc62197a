package io.slotkeeper.agent.node;

import java.util.OptionalLong;

/**
 * Measures how long a reply has been outstanding. Time before the agent's last stall is not counted, because the agent
 * could not have read a reply during the stall. An agent stalls when its process or host is suspended or its event loop
 * is blocked. Reads no clock.
 */
final class Silence {
    private final long standstillNanos;
    private long lastNanos;
    private long awakeSinceNanos;
    /** The send time of the probe that was pending on a connection that has since been dropped. */
    private OptionalLong abandonedNanos = OptionalLong.empty();
    /** The send time of the first probe in the current series of {@code BUSY} replies. */
    private OptionalLong putOffNanos = OptionalLong.empty();

    /**
     * Creates a tracker.
     *
     * @param standstillNanos the gap between two calls that counts as a stall; must exceed the probe interval
     * @param now the current time, as in all other methods
     */
    Silence(long standstillNanos, long now) {
        this.standstillNanos = standstillNanos;
        this.lastNanos = now;
        this.awakeSinceNanos = now;
    }

    /** Records that the agent is running. Must be called for each probe. */
    void awake(long now) {
        if (now - lastNanos >= standstillNanos) {
            awakeSinceNanos = now;
        }
        lastNanos = now;
    }

    /**
     * Records that the connection was dropped with a probe pending. The silence continues, or a spinning node would
     * count as newly busy on each connection.
     */
    void abandoned(long askedNanos) {
        abandonedNanos = OptionalLong.of(askedNanos);
    }

    /** Records that the node has replied on a new connection or is down. */
    void ended() {
        abandonedNanos = OptionalLong.empty();
    }

    /** Records a {@code BUSY} reply. Such a reply counts as silence, because the script may never end. */
    void putOff(long askedNanos) {
        putOffNanos = OptionalLong.of(putOffNanos.orElse(askedNanos));
    }

    /** Records that the node has sent a reply other than {@code BUSY}, or that its connection broke. */
    void noLongerPutOff() {
        putOffNanos = OptionalLong.empty();
    }

    boolean isPutOff() {
        return putOffNanos.isPresent();
    }

    /**
     * Returns the send time of the oldest probe that got {@code BUSY} or was pending on a dropped connection; otherwise
     * the given time.
     */
    long since(long askedNanos) {
        return putOffNanos.orElse(abandonedNanos.orElse(askedNanos));
    }

    /** Returns the nanoseconds of silence since the given send time, at least 0. */
    long nanos(long askedNanos, long now) {
        awake(now);
        return Math.max(0, now - (askedNanos - awakeSinceNanos > 0 ? askedNanos : awakeSinceNanos));
    }
}
