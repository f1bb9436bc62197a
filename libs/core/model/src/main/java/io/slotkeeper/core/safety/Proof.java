package io.slotkeeper.core.safety;

/** Why the {@link Gate} permits an action. */
public enum Proof {
    OLD_PRIMARY_EXITED,
    OLD_PRIMARY_FENCED,
    OLD_PRIMARY_PAUSED,
    LEASE_EXPIRED,
    /** No other node has been promoted, or can be while this one serves. */
    ONLY_PRIMARY,
    /** A replica, or a node without slots, rejects writes without a fence. */
    READ_ONLY,
    /** The primary's data is the shard's, and no node has more. */
    DATA_VERIFIED,
    EMPTY,
    /** The primary has all writes, except an unreplicated tail that the history reports. */
    CONTAINED,
    /** The keys belong to another shard. */
    HELD_BY_OTHER_SHARD,
    /** Nothing is overwritten before a full sync is permitted. */
    DEFERRED,
    OPERATOR_REQUEST
}
