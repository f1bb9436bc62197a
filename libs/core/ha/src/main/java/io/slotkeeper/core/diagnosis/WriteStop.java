package io.slotkeeper.core.diagnosis;

import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.CommandOutcome;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.safety.Facts;

/**
 * Evidence that one server process accepts no writes. Each factory takes the observation that proves it, and returns {@link #NONE} if the
 * observation does not. Silence proves nothing, so a node that is only presumed dead has no write stop before its lease has expired.
 */
public final class WriteStop {
    public static final WriteStop NONE = new WriteStop(Facts.OldPrimary.MAY_WRITE, "");

    private final Facts.OldPrimary kind;
    private final String runId;

    private WriteStop(Facts.OldPrimary kind, String runId) {
        this.kind = kind;
        this.runId = runId;
    }

    /** Returns the write stop of a process whose agent reports that it has exited. */
    public static WriteStop ofExit(ObservedNode node) {
        return node.isDown() ? new WriteStop(Facts.OldPrimary.EXITED, node.runId()) : NONE;
    }

    /** Returns the write stop that a command has caused, according to the agent's reply. */
    public static WriteStop ofReply(CommandType command, CommandOutcome outcome) {
        Facts.OldPrimary kind = switch (command) {
            case FENCE, KILL_NODE -> Facts.OldPrimary.FENCED;
            case PAUSE_WRITES -> Facts.OldPrimary.PAUSED;
            default -> Facts.OldPrimary.MAY_WRITE;
        };
        return outcome.report()
                .flatMap(AgentReport::nodeState)
                .filter(state -> outcome.done())
                .map(state -> new WriteStop(kind, state.runId()))
                .orElse(NONE);
    }

    /** Returns the write stop of a node whose lease timer has expired, according to the holder's reply to that command. */
    public static WriteStop ofTimer(ObservedNode node, CommandOutcome outcome) {
        return outcome.done() ? new WriteStop(Facts.OldPrimary.LEASE_EXPIRED, node.runId()) : NONE;
    }

    /**
     * Returns the write stop of a silent node without a timer, which has no slots or which the operator has declared stopped. Its agent, if it
     * runs, has paused it by now.
     *
     * @param leaseLeftMillis the time until every lease that a leader may have granted to it has expired
     */
    public static WriteStop ofLeaseExpiry(ObservedNode node, long leaseLeftMillis) {
        return node.agentLost() && leaseLeftMillis <= 0
                ? new WriteStop(Facts.OldPrimary.LEASE_EXPIRED, node.runId())
                : NONE;
    }

    /** Returns whether this shows that the node's current process accepts no writes. A restart ends every write stop. */
    public boolean holdsFor(ObservedNode node) {
        // Without a run ID, a later process cannot be told from the one that has exited.
        boolean identified = !runId.isEmpty() || kind != Facts.OldPrimary.EXITED || node.isDown();
        return kind != Facts.OldPrimary.MAY_WRITE && identified && runId.equals(node.runId());
    }

    /** Returns the run ID of the process; empty if there is none. */
    public String runId() {
        return runId;
    }

    Facts.OldPrimary of(ObservedNode node) {
        return holdsFor(node) ? kind : Facts.OldPrimary.MAY_WRITE;
    }
}
