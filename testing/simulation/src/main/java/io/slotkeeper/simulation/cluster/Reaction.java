package io.slotkeeper.simulation.cluster;

import io.slotkeeper.core.protocol.CommandReply;
import java.util.Optional;

/** What happens to a command at the agent, or on the network in either direction. */
public enum Reaction {
    OBEY(true, Optional.empty()),
    FAIL(false, Optional.of(CommandReply.Result.FAILED)),
    REFUSE_LATE(false, Optional.of(CommandReply.Result.REFUSED_LATE)),
    REFUSE_STALE(false, Optional.of(CommandReply.Result.REFUSED_STALE)),
    /** The command is executed, but the agent reports an unknown outcome. */
    DONE_BUT_UNKNOWN(true, Optional.of(CommandReply.Result.UNKNOWN)),
    /** The command is not executed, and the agent reports an unknown outcome. */
    UNDONE_AND_UNKNOWN(false, Optional.of(CommandReply.Result.UNKNOWN)),
    /** The command is executed, but the reply is lost. */
    DONE_BUT_REPLY_LOST(true, Optional.empty()),
    /** The command is lost in transit, and the sender is not notified. */
    LOST(false, Optional.empty()),
    /** The command is not delivered, and the sender knows that. */
    UNDELIVERED(false, Optional.empty());

    private final boolean isExecuted;
    private final Optional<CommandReply.Result> forcedResult;

    Reaction(boolean isExecuted, Optional<CommandReply.Result> forcedResult) {
        this.isExecuted = isExecuted;
        this.forcedResult = forcedResult;
    }

    boolean isExecuted() {
        return isExecuted;
    }

    /** Returns the result that is reported regardless of what happened to the command. */
    Optional<CommandReply.Result> forcedResult() {
        return forcedResult;
    }

    boolean sendsReply() {
        return this == OBEY || forcedResult.isPresent();
    }
}
