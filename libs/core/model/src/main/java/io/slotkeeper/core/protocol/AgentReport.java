package io.slotkeeper.core.protocol;

import io.slotkeeper.core.codec.LegacyOptional;
import java.util.Objects;
import java.util.Optional;

/**
 * The node report: the state of an agent and its node. It is the main section of a {@link Heartbeat}, and part of every
 * {@link CommandReply}.
 *
 * @param identity the agent that sends the report
 * @param sequence increases by one with every report of this agent process
 * @param sentNanos the send time, on the agent's monotonic clock
 * @param process the state of the server process
 * @param downMicros how long the process has provably been gone or frozen, at most since the agent last stalled; otherwise 0
 * @param silentMicros how long the agent has been waiting for a reply, limited likewise
 * @param problem the reason why the node cannot be used, or {@link NodeProblem#NONE}
 * @param guardStatus the agent's ability to fence or kill the node
 * @param nodeState the state that the node last reported; absent until the node first responds. It is stale while
 *     {@code process} is not {@link ProcessState#UP}
 */
public record AgentReport(
        AgentIdentity identity,
        long sequence,
        long sentNanos,
        ProcessState process,
        long downMicros,
        long silentMicros,
        NodeProblem problem,
        GuardStatus guardStatus,
        @LegacyOptional Optional<ReportedNodeState> nodeState)
        implements WireMessage {
    /**
     * A younger probe has only just been sent, for example because the leader requested a report between two
     * heartbeats.
     */
    private static final long NOTABLE_SILENCE_MICROS = 20_000;

    public AgentReport {
        Objects.requireNonNull(identity);
        Objects.requireNonNull(process);
        Objects.requireNonNull(problem);
        Objects.requireNonNull(guardStatus);
        Objects.requireNonNull(nodeState);
    }

    /** Returns a copy with another guard status. */
    public AgentReport with(GuardStatus other) {
        return new AgentReport(
                identity, sequence, sentNanos, process, downMicros, silentMicros, problem, other, nodeState);
    }

    /** Returns a copy with another problem and node state. */
    public AgentReport with(NodeProblem otherProblem, Optional<ReportedNodeState> otherState) {
        return new AgentReport(
                identity,
                sequence,
                sentNanos,
                process,
                downMicros,
                silentMicros,
                otherProblem,
                guardStatus,
                otherState);
    }

    /**
     * Returns whether the node is up and unchanged since the earlier report, apart from its write progress and its view
     * of other nodes; see {@link ReportedNodeState#isUnchangedSince}.
     */
    public boolean isUnchangedSince(AgentReport earlier) {
        return process == ProcessState.UP
                && earlier.process == ProcessState.UP
                && silentMicros < NOTABLE_SILENCE_MICROS
                && earlier.silentMicros < NOTABLE_SILENCE_MICROS
                && problem == earlier.problem
                && Objects.equals(identity, earlier.identity)
                && Objects.equals(guardStatus, earlier.guardStatus)
                && nodeState.isPresent()
                && earlier.nodeState.isPresent()
                && nodeState.get().isUnchangedSince(earlier.nodeState.get());
    }

    /**
     * Decodes a report.
     *
     * @throws io.slotkeeper.core.codec.MalformedEncodingException if the bytes are not a valid report in this format
     */
    public static AgentReport decode(byte[] bytes) {
        return WireFormat.decode(bytes, "agent report", AgentReport.class);
    }
}
