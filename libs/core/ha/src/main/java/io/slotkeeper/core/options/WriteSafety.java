package io.slotkeeper.core.options;

/** How acknowledged writes are protected. */
public enum WriteSafety {
    /** The agent fences the primary when its lease expires. */
    LEASE,
    /**
     * Like {@link #LEASE}. In addition, the server itself rejects writes when no replica has acknowledged for one to
     * two seconds.
     */
    STRICT,
    /** Like {@link #LEASE}. In addition, a write that {@code WAIT} has confirmed survives every automatic failover. */
    CONFIRMED
}
