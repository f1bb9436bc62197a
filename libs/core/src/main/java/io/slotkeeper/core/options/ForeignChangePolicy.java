package io.slotkeeper.core.options;

/** What is done about slots that somebody moves by other means than Slotkeeper, and about declarations that somebody changes at one node. */
public enum ForeignChangePolicy {
    /** Slots go back to the shard that they are of, with their keys, by an operation; the node gets what is declared. */
    REVERT,
    /** Slots stay where they are; all nodes get what was changed. */
    ADOPT
}
