package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.Labeled;

/** How much attention a history event needs. The constants are in ascending order. */
public enum Severity implements Labeled {
    /** Bookkeeping that a healthy cluster produces. A view of the history may fold these events. */
    ROUTINE,
    /** A requested change, a completed repair, or a recovery. */
    INFO,
    /** Redundancy is reduced, or the operator may have to act. */
    WARNING,
    /** A shard has lost its primary, cannot accept writes, or may have lost data. */
    CRITICAL
}
