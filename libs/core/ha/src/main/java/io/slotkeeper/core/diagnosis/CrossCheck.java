package io.slotkeeper.core.diagnosis;

import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.ContactLoss;
import io.slotkeeper.core.protocol.ProcessState;

/** What other hosts have found out about a server that its own agent cannot reach, and cannot prove to be down or frozen. */
public enum CrossCheck {
    /** The agent's report needs no check. */
    NOT_NEEDED,
    /** The probes have no result yet. */
    PENDING,
    /** The server replies to another host, or keeps a replication link up. It is only hidden from its agent. */
    ALIVE,
    /** Neither the leader nor another agent of the shard gets a reply. */
    UNREACHABLE;

    /** Returns whether a report must be checked before it counts against the server. */
    public static boolean isNeeded(AgentReport report, ContactLoss loss) {
        return claimsExit(report, loss) || (loss == ContactLoss.NO_REPLY && report.downMicros() == 0);
    }

    /**
     * Returns whether the report suggests an exit without proving it. An agent that has never reached its server may be
     * watching the wrong port.
     */
    public static boolean claimsExit(AgentReport report, ContactLoss loss) {
        return report.process() == ProcessState.GONE
                ? report.nodeState().isEmpty()
                : report.process() == ProcessState.UNKNOWN && loss == ContactLoss.REFUSED;
    }

    /** Returns the state that decisions use. */
    ProcessState correct(AgentReport report, ContactLoss loss) {
        ProcessState reported = report.process();
        if (this == NOT_NEEDED || reported == ProcessState.UP) {
            return reported;
        }
        if (this == UNREACHABLE) {
            return claimsExit(report, loss) ? ProcessState.GONE : reported;
        }
        if (this == ALIVE || reported == ProcessState.HUNG) {
            return ProcessState.SILENT;
        }
        return reported == ProcessState.GONE ? ProcessState.UNKNOWN : reported;
    }
}
