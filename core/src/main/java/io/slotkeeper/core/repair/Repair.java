package io.slotkeeper.core.repair;

/** A kind of repair, with the policy that the {@link RepairDispatcher} applies to its commands. */
sealed interface Repair permits RepairRule, SlotRepair {
    long NO_DEADLINE = Long.MAX_VALUE;

    /** Whether the repair continues during a maintenance pause. */
    boolean runsInPause();

    /** How long the leader waits for the agent's reply. */
    long timeoutMillis();

    /** How long after sending the agent may still run the command, or {@link #NO_DEADLINE}. */
    long validMillis();
}
