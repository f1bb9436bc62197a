package io.slotkeeper.core.protocol;

import io.slotkeeper.core.codec.EarlyOptional;
import java.util.Objects;
import java.util.Optional;

/**
 * The state of an agent and its node. It is the main section of a {@link Heartbeat}, and part of every {@link CommandReply}.
 *
 * @param identity who reports
 * @param sequence grows by one with every report of this agent process
 * @param sentNanos the agent's monotonic clock when it sent the report
 * @param process state of the server process
 * @param downMicros how long before this report the connection to the node broke, 0 while it answers
 * @param silentMicros age of the oldest unanswered probe, 0 when none is open
 * @param problem why the node cannot be used, {@link NodeProblem#NONE} when it can
 * @param guarding what the agent can do to guard the node
 * @param view what the node last said; absent before it first answered. While {@code process} is not
 *     {@link ProcessState#UP} this is what was true before
 */
public record AgentReport(
        AgentIdentity identity,
        long sequence,
        long sentNanos,
        ProcessState process,
        long downMicros,
        long silentMicros,
        NodeProblem problem,
        Guarding guarding,
        @EarlyOptional Optional<NodeView> view) {
    private static final int FORMAT = 1;
    /** A question that is younger has just gone out, for example because the leader asked for a report between two beats. */
    private static final long NOTABLE_SILENCE_MICROS = 20_000;

    public AgentReport {
        Objects.requireNonNull(identity);
        Objects.requireNonNull(process);
        Objects.requireNonNull(problem);
        Objects.requireNonNull(guarding);
        Objects.requireNonNull(view);
    }

    /** The same report with other words on how the node is guarded. */
    public AgentReport with(Guarding other) {
        return new AgentReport(identity, sequence, sentNanos, process, downMicros, silentMicros, problem, other, view);
    }

    /**
     * Whether it says of a node that is up what an earlier report has said, but for how much the node has written: that changes with every
     * moment, and no decision hangs on a single one.
     */
    public boolean repeats(AgentReport earlier) {
        return process == ProcessState.UP
                && earlier.process == ProcessState.UP
                && silentMicros < NOTABLE_SILENCE_MICROS
                && earlier.silentMicros < NOTABLE_SILENCE_MICROS
                && problem == earlier.problem
                && Objects.equals(identity, earlier.identity)
                && Objects.equals(guarding, earlier.guarding)
                && view.isPresent()
                && earlier.view.isPresent()
                && view.get().repeats(earlier.view.get());
    }

    public byte[] encode() {
        return WireFormat.encode(FORMAT, this);
    }

    /**
     * Decodes a report.
     *
     * @throws io.slotkeeper.core.codec.MalformedEncodingException if the bytes are no report of this format
     */
    public static AgentReport decode(byte[] bytes) {
        return WireFormat.decode(bytes, FORMAT, "agent report", AgentReport.class);
    }
}
