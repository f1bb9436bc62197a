package io.slotkeeper.simulation.cluster;

/** A deliberate bug in the simulated components around the control loop. The invariants must detect each one. */
public enum Flaw {
    /** Lease timers last longer than their holders wait. */
    LEASE_NOT_WAITED_FOR,
    /** A replica's agent promotes its node during a peer lease that it has granted. */
    PROMISE_IGNORED,
    /** The leader grants leases without confirming its quorum. */
    MAJORITY_NOT_ASKED,
    /** An agent executes commands of a deposed leader. */
    STALE_TERM_OBEYED,
    /** The leader ignores a primary's heartbeats and replies after the decision to replace it. */
    PRIMARY_NOT_RECHECKED,
    /** An agent checks a command's deadline on arrival, but not again after waiting to execute it. */
    DEADLINE_NOT_RECHECKED,
    /** A restarted agent promotes its node without waiting for the peer leases of its previous process to expire. */
    PROMISE_FORGOTTEN,
    /** An agent executes a command to unfence a primary that has no lease. */
    UNFENCED_WITHOUT_LEASE,
    /** A leader acts on a record before a quorum has stored it. */
    UNCOMMITTED_OBEYED,
    /** A restarted coordinator loses its vote and its synced log entries. */
    DISK_FORGETS,
    /** A restarted node allows full syncs at once, even if it is empty. */
    SYNC_NOT_HELD,
    /** A promoted node keeps accepting gossip from a former primary, whose config epoch may be as high as its own. */
    EPOCHS_COLLIDE,
    /** Agents do not report the replication history of their nodes. */
    DATA_NOT_TOLD,
    /** An agent promotes a candidate that has restarted since its election. */
    RESTART_NOT_NOTICED,
    /**
     * A replica of a migration's target is assumed to have the keys. The migration neither waits for the replica, nor
     * sends the keys again when it is promoted.
     */
    MOVED_KEYS_ASSUMED,
    /** Scripts can write to a fenced server, as before Redis 6.2.7. */
    FENCE_LEAKS,
    /** A running replica is reported as connected to its primary even if it cannot authenticate. */
    LINK_NOT_WATCHED,
    /** Keys are copied to a target that is out of memory, so the target evicts other keys. */
    MEMORY_NOT_WATCHED,
    /** Any server that answers at a node's address is taken for that node. */
    STRANGER_BELIEVED,
    /** A server without cluster mode starts without the boot guard. */
    BOOT_GUARD_MISSING,
    /** A demoted primary without cluster mode keeps its client connections. */
    CLIENTS_KEPT,
    /** Any member of the in-sync set is promoted, although a replica outside the set may have answered {@code WAIT}. */
    ANY_MEMBER_PROMOTED,
    /** The leader relies on a higher number of acknowledgments while clients may still wait for the lower one. */
    MIN_ACKS_RAISED_AT_ONCE,
    /** The proof for a promotion ignores foreign replicas. */
    FOREIGN_REPLICA_IGNORED,
    /** Clock rates differ by more than Slotkeeper assumes. */
    CLOCKS_DRIFT
}
