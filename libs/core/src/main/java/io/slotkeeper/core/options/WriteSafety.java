package io.slotkeeper.core.options;

/** What stops a primary that is cut off from everybody. */
public enum WriteSafety {
    /** Its agent, when its lease is over. */
    LEASE,
    /** Its agent, and the server itself: it refuses writes while none of its replicas was heard for a second or two. */
    STRICT
}
