package io.slotkeeper.core.agent;

import io.slotkeeper.core.protocol.ContactLoss;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.Optional;

/**
 * A snapshot of what the agent knows about its node. The fields match those of
 * {@link io.slotkeeper.core.protocol.AgentReport}.
 *
 * @param process the state of the server process
 * @param downMicros how long the process has provably been gone or frozen; otherwise 0
 * @param silentMicros how long the agent has been waiting for a reply
 * @param problem the reason why the node cannot be used
 * @param nodeState the state that the node last reported
 * @param contactLoss why the agent gets no reply
 */
public record NodeState(
        ProcessState process,
        long downMicros,
        long silentMicros,
        NodeProblem problem,
        Optional<ReportedNodeState> nodeState,
        ContactLoss contactLoss) {

    /** Returns whether the process has exited, or may have exited without the agent being able to tell. */
    public boolean mayBeDown() {
        return process == ProcessState.GONE || contactLoss == ContactLoss.REFUSED;
    }
}
