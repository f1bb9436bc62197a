package io.slotkeeper.blackbox.plan;

/** What an operator does on purpose. */
public enum Step {
    SWITCHOVER,
    BACKUP,
    MOVE
}
