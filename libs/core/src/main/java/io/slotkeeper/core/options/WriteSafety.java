package io.slotkeeper.core.options;

/** How an isolated primary is stopped from accepting writes. */
public enum WriteSafety {
    /** The agent fences the primary when its lease expires. */
    LEASE,
    /**
     * Like {@link #LEASE}. In addition, the server itself rejects writes when no replica has acknowledged for one to
     * two seconds.
     */
    STRICT
}
