package io.slotkeeper.core.protocol;

import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * An agent's reply to a command.
 *
 * @param commandId the id of the command
 * @param result the outcome
 * @param text on success, the text that the command requests, which is usually empty; otherwise the error
 * @param offset the replication offset if the command requests one; otherwise -1
 * @param tookMicros the time that the agent spent on the command
 * @param stats other values that the command requests, by name; see {@link MoveStats} for an example
 * @param report the node report after the command
 */
public record CommandReply(
        long commandId,
        Result result,
        String text,
        long offset,
        long tookMicros,
        Map<String, Long> stats,
        AgentReport report)
        implements WireMessage {

    /** The outcome of a command. The names are part of the agent protocol. */
    public enum Result {
        /** The requested state was reached and verified. */
        DONE,
        /** Not started: the command is stale by its term or epoch. */
        REFUSED_STALE,
        /** Not started: the deadline has passed. */
        REFUSED_LATE,
        /**
         * Not started: the agent has granted a peer lease, which forbids the command until it expires. Retry the
         * command.
         */
        REFUSED_PROMISED,
        /** The requested state was not reached, and this attempt will not reach it later. Some steps may have run. */
        FAILED,
        /**
         * The node stopped responding during the command, so the outcome is unknown. Read the node's state before
         * retrying.
         */
        UNKNOWN
    }

    /** Creates a reply without stats. */
    public CommandReply(long commandId, Result result, String text, long offset, long tookMicros, AgentReport report) {
        this(commandId, result, text, offset, tookMicros, Map.of(), report);
    }

    public CommandReply {
        Objects.requireNonNull(result);
        Objects.requireNonNull(text);
        stats = Collections.unmodifiableMap(new TreeMap<>(stats));
        Objects.requireNonNull(report);
    }

    /** Returns a copy with another report. */
    public CommandReply withReport(AgentReport other) {
        return new CommandReply(commandId, result, text, offset, tookMicros, stats, other);
    }

    /**
     * Decodes a reply.
     *
     * @throws io.slotkeeper.core.codec.MalformedEncodingException if the bytes are not a valid reply in this format
     */
    public static CommandReply decode(byte[] bytes) {
        return WireFormat.decode(bytes, "command reply", CommandReply.class);
    }
}
