package io.slotkeeper.agent.node;

import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.Optional;

/**
 * A snapshot of what the agent knows about its node. The fields match those of
 * {@link io.slotkeeper.core.protocol.AgentReport}.
 *
 * @param process the state of the server process
 * @param downMicros the time since the connection broke; 0 while the node replies
 * @param silentMicros the age of the oldest unanswered probe; 0 if none is pending
 * @param problem the reason why the node cannot be used
 * @param nodeState the state that the node last reported
 */
public record NodeState(
        ProcessState process,
        long downMicros,
        long silentMicros,
        NodeProblem problem,
        Optional<ReportedNodeState> nodeState) {}
