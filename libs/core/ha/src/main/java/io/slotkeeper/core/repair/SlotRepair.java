package io.slotkeeper.core.repair;

/**
 * The repairs of slot states and leftover keys, with their policies. They are sent to a shard's primary, and do not queue behind the
 * {@link RepairRule}s of that node.
 */
enum SlotRepair {
    // Arguments: whether it runs in a maintenance pause, delay, timeout, validity. Times are in milliseconds.

    /** Valkey redirects an import to the source's successor at once, unless it has forgotten that node. The delay covers two heartbeats. */
    END_STALE_IMPORT(true, 300, 2000, 2000),
    CLOSE_ON_REPLICAS(false, 2000, 2000, 2000),
    /** The commands that count the keys of an orphan slot and close it. */
    CLOSE_ORPHAN(false, 2000, 5000, RepairDispatcher.NO_DEADLINE),
    REOPEN_ORPHAN(false, 0, 5000, 5000),
    /** The delay lets the leader detect an owner that has failed together with the node that holds the keys. */
    PURGE_LEFTOVER_KEYS(false, 2000, 3000, 3000),
    PURGE_LOST_SHARD(true, 0, 2000, 2000),
    /** The delay lets gossip settle after a change. */
    RENEW_CLAIM(false, 5000, 2000, 1000);

    private final boolean runsInPause;
    private final long delayMillis;
    private final long timeoutMillis;
    private final long validMillis;

    SlotRepair(boolean runsInPause, long delayMillis, long timeoutMillis, long validMillis) {
        this.runsInPause = runsInPause;
        this.delayMillis = delayMillis;
        this.timeoutMillis = timeoutMillis;
        this.validMillis = validMillis;
    }

    /** Returns how long the problem has to last before it is repaired. */
    long delayMillis() {
        return delayMillis;
    }

    /**
     * Returns whether the delay restarts when the affected slots change, because the operator may still be opening
     * them.
     */
    boolean awaitsStableSlots() {
        return this == CLOSE_ON_REPLICAS;
    }

    boolean runsInPause() {
        return runsInPause;
    }

    /** Returns how long the leader waits for the agent's reply. */
    long timeoutMillis() {
        return timeoutMillis;
    }

    /** Returns how long after sending the agent may still run the command. */
    long validMillis() {
        return validMillis;
    }
}
