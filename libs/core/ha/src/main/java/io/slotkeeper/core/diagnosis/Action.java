package io.slotkeeper.core.diagnosis;

/** The action that a diagnosis calls for. */
public enum Action {
    /** Promote a replica, if the failover checks allow it. */
    PROMOTE,
    /** Fence the old primary and then promote a replica, if the failover checks allow it. */
    FENCE_AND_PROMOTE,
    /**
     * Wait until the old primary's lease has certainly expired and then promote a replica, if the failover checks allow
     * it.
     */
    WAIT_AND_PROMOTE,
    /** Switch over to a healthy replica, without data loss. */
    SWITCH_OVER,
    /** Repair the node so that it matches the slot map. */
    RECONCILE,
    /** Only notify the operator. */
    ALERT;

    /** Returns whether the action is a failover. */
    public boolean promotes() {
        return this == PROMOTE || this == FENCE_AND_PROMOTE || this == WAIT_AND_PROMOTE;
    }
}
