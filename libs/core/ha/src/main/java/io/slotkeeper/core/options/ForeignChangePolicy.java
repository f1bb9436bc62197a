package io.slotkeeper.core.options;

/**
 * How Slotkeeper reacts to changes made outside it: slots that were moved by another tool, and managed users, settings
 * or functions that were changed on one node.
 */
public enum ForeignChangePolicy {
    /**
     * Undoes the change. An operation moves the slots back with their keys, and the node gets the managed value again.
     * A raised {@code maxmemory} or {@code maxclients} is adopted under both policies.
     */
    REVERT,
    /** Accepts the change. The slots stay where they are, and all nodes get the changed value. */
    ADOPT
}
