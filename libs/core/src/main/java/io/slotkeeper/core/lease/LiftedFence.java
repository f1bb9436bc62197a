package io.slotkeeper.core.lease;

/**
 * Notices that somebody else has lifted a fence that the keeper relies on, as by {@code CONFIG SET}. The node must have been seen with it: a view
 * without one may be older than the fence. Reads no clock.
 */
final class LiftedFence {
    /** Each attempt to set the fence brings a view, also one that the node refuses. */
    private static final long AGAIN_NANOS = 500_000_000;

    private boolean wasFenced;
    private boolean lifted;
    private long dueNanos;

    /**
     * Takes a view of the node, and says whether something is to be done about its fence now.
     *
     * @param reliedOn the keeper takes the node for fenced
     */
    boolean seen(boolean fenced, boolean reliedOn, long now) {
        lifted = reliedOn && !fenced && (wasFenced || lifted);
        boolean due = lifted && (wasFenced || now - dueNanos >= 0);
        wasFenced = fenced;
        if (due) {
            dueNanos = now + AGAIN_NANOS;
        }
        return due;
    }
}
