package io.slotkeeper.core.protocol;

import java.util.Map;
import java.util.Optional;

/**
 * The outcome of an agent command, as far as the leader can determine it.
 *
 * @param kind determines how the sender continues
 * @param text on success, the text that the command requested (usually empty); otherwise the error
 * @param offset the replication offset if the command requested one, otherwise -1
 * @param stats any other values that the command requested
 * @param report the agent's node report after the command, if the agent replied
 */
public record CommandOutcome(
        Kind kind, String text, long offset, Map<String, Long> stats, Optional<AgentReport> report) {
    /** The classes of outcome that a sender must handle. */
    public enum Kind {
        DONE,
        /** The command has not taken effect, and this attempt never will. */
        NOT_DONE,
        /** The agent did not start the command, but will accept a retry shortly. */
        LATER,
        /** The agent rejected the command because it has seen a newer leader or a newer shard epoch. */
        STALE,
        /** The command may have taken effect, or may still take effect. */
        UNKNOWN
    }

    public static CommandOutcome of(CommandReply reply) {
        Kind kind = switch (reply.result()) {
            case DONE -> Kind.DONE;
            case FAILED, REFUSED_LATE -> Kind.NOT_DONE;
            case REFUSED_STALE -> Kind.STALE;
            case REFUSED_PROMISED -> Kind.LATER;
            case UNKNOWN -> Kind.UNKNOWN;
        };
        return new CommandOutcome(kind, reply.text(), reply.offset(), reply.stats(), Optional.of(reply.report()));
    }

    public static CommandOutcome lost(boolean delivered) {
        return delivered
                ? new CommandOutcome(Kind.UNKNOWN, "the agent did not answer in time", -1, Map.of(), Optional.empty())
                : notSent("the agent is not connected");
    }

    /** Returns the outcome of a command that was not sent, because its permit no longer applies. */
    public static CommandOutcome voidPermit() {
        return notSent("the node or its shard has changed since the decision");
    }

    public static CommandOutcome notSent(String reason) {
        return new CommandOutcome(Kind.NOT_DONE, reason, -1, Map.of(), Optional.empty());
    }

    public boolean done() {
        return kind == Kind.DONE;
    }

    /** Returns the state in the reply to a {@code Report}, if the node was probed after the command was sent. */
    public Optional<ReportedNodeState> currentState() {
        return done() && !stats().containsKey(AgentCommand.Report.OUTDATED)
                ? report().filter(latest -> latest.process() == ProcessState.UP).flatMap(AgentReport::nodeState)
                : Optional.empty();
    }
}
