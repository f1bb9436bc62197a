package io.slotkeeper.agent.node;

import java.util.OptionalLong;

/**
 * For how long an answer has been missing, not counting what happened before this agent last stood still: it could not have
 * read an answer then. An agent stands still when its process or its host is stopped, and on an event loop that is blocked.
 * Reads no clock.
 */
final class Silence {
    private final long standstillNanos;
    private long lastNanos;
    private long awakeSinceNanos;
    /** When the question was asked that was open on a connection which has been given up. */
    private OptionalLong abandonedNanos = OptionalLong.empty();
    /** When the first question was asked of those that were all put off with {@code BUSY}. */
    private OptionalLong putOffNanos = OptionalLong.empty();

    /**
     * @param standstillNanos a time without a call that is no coincidence any more; longer than the time between two probes
     * @param now present time, as in all calls
     */
    Silence(long standstillNanos, long now) {
        this.standstillNanos = standstillNanos;
        this.lastNanos = now;
        this.awakeSinceNanos = now;
    }

    /** The agent runs; to be told at each probe. */
    void awake(long now) {
        if (now - lastNanos >= standstillNanos) {
            awakeSinceNanos = now;
        }
        lastNanos = now;
    }

    /** The connection is given up with a question open. The silence goes on: a node that spins would be busy anew on each. */
    void abandoned(long askedNanos) {
        abandonedNanos = OptionalLong.of(askedNanos);
    }

    /** The node has answered another connection, or is gone. */
    void ended() {
        abandonedNanos = OptionalLong.empty();
    }

    /** A script keeps the node from all but saying so, which is no answer: it may never end. */
    void putOff(long askedNanos) {
        putOffNanos = OptionalLong.of(putOffNanos.orElse(askedNanos));
    }

    /** The node has said something else, or its connection broke. */
    void noLongerPutOff() {
        putOffNanos = OptionalLong.empty();
    }

    boolean isPutOff() {
        return putOffNanos.isPresent();
    }

    /** When the oldest question was asked that is still open on a former connection, or was put off; else the given time. */
    long since(long askedNanos) {
        return putOffNanos.orElse(abandonedNanos.orElse(askedNanos));
    }

    /** Nanoseconds of silence since a question, at least 0. */
    long nanos(long askedNanos, long now) {
        awake(now);
        return Math.max(0, now - (askedNanos - awakeSinceNanos > 0 ? askedNanos : awakeSinceNanos));
    }
}
