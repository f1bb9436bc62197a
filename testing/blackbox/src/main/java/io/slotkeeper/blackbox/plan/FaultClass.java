package io.slotkeeper.blackbox.plan;

/** How a fault looks to the other processes. */
public enum FaultClass {
    /** Connections close, and new ones are refused. */
    EXITS,
    /** Nothing arrives any more, not even a reset. */
    SILENT,
    /** Some processes reach the target, and others do not. */
    PARTIAL
}
