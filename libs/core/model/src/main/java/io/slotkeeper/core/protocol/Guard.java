package io.slotkeeper.core.protocol;

import java.util.Objects;

/**
 * The preconditions of a command. An agent rejects the command if it has seen a newer term, if it has seen a newer
 * epoch for the shard, or if the deadline has passed.
 *
 * @param term the Raft term of the leader that sends the command, as a {@link FencingToken}
 * @param shard the shard that the command is for; empty if the command concerns only the node
 * @param epoch the shard epoch of the command, as a {@link FencingToken}; 0 if {@code shard} is empty
 * @param notAfterNanos the deadline for starting the command, on the agent's monotonic clock; {@link Long#MAX_VALUE}
 *     for no deadline. The leader derives it from the send time of one of the agent's reports, so the clocks need not
 *     be synchronized
 */
public record Guard(long term, String shard, long epoch, long notAfterNanos) {
    public Guard {
        Objects.requireNonNull(shard);
    }
}
