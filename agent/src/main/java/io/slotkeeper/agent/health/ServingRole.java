package io.slotkeeper.agent.health;

import io.slotkeeper.core.agent.NodeState;
import io.slotkeeper.core.protocol.ContactLoss;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.Locale;

/** The role in which clients may use a node right now. Load balancers and role hooks act on it. */
public enum ServingRole {
    /** A primary that has a lease and is not fenced. An observed primary has no lease. */
    PRIMARY,
    /** A replica whose link is up and that is not loading its data. */
    REPLICA,
    NONE;

    /**
     * Derives the role. A node that is only slow keeps its role, because closing its connections would not help. So does
     * one that may only be hidden from its agent, until the leader has it killed.
     *
     * @param mayWrite whether the agent's lease lets the node accept writes, and the agent is not fencing it
     */
    public static ServingRole of(NodeState state, boolean mayWrite) {
        boolean running = state.process() == ProcessState.UP
                || state.process() == ProcessState.SILENT
                || state.process() == ProcessState.BUSY
                || (state.process() == ProcessState.HUNG
                        && state.contactLoss() == ContactLoss.NO_REPLY
                        && state.downMicros() == 0);
        if (!running || state.problem() != NodeProblem.NONE || state.nodeState().isEmpty()) {
            return NONE;
        }
        ReportedNodeState node = state.nodeState().get();
        if (node.role() == NodeRole.REPLICA) {
            return node.linkUp() ? REPLICA : NONE;
        }
        return mayWrite && !node.refusesWrites() && !node.slots().isEmpty() ? PRIMARY : NONE;
    }

    /** Returns whether nothing that the agent has read so far would keep the node from being the primary, given a lease. */
    public static boolean mayBePrimary(NodeState state) {
        boolean unread = state.process() == ProcessState.UNKNOWN && state.problem() == NodeProblem.NONE;
        return unread || of(state, true) == PRIMARY;
    }

    /** Returns the name in lower case. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
