package io.slotkeeper.core.agent;

/**
 * Detects that a fence on which the keeper relies was lifted outside Slotkeeper, for example with {@code CONFIG SET}.
 * The node must have been seen fenced first, because a probe that shows no fence may be older than the fence. This
 * class reads no clock.
 */
final class LiftedFence {
    /**
     * The minimum interval between attempts to restore the fence. Each attempt causes another probe, even if the node
     * rejects it.
     */
    private static final long RETRY_INTERVAL_NANOS = 500_000_000;

    private boolean wasFenced;
    private boolean lifted;
    private long dueNanos;

    /**
     * Processes a probe of the node, and returns whether the keeper must act on a lifted fence now.
     *
     * @param reliedOn whether the keeper considers the node fenced
     */
    boolean onProbe(boolean fenced, boolean reliedOn, long now) {
        lifted = reliedOn && !fenced && (wasFenced || lifted);
        boolean due = lifted && (wasFenced || now - dueNanos >= 0);
        wasFenced = fenced;
        if (due) {
            dueNanos = now + RETRY_INTERVAL_NANOS;
        }
        return due;
    }
}
