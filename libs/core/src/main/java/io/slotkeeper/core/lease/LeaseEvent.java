package io.slotkeeper.core.lease;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.LeaseGrant;
import io.slotkeeper.core.protocol.LeaseTiming;

/** Something that the keeper of a node's lease has to know. */
public sealed interface LeaseEvent {
    /** Time has passed; sent when {@link LeaseEffect.WakeAt} is due, and now and then. */
    record Tick() implements LeaseEvent {}

    /** The leader acknowledged a heartbeat. */
    record Granted(LeaseGrant grant) implements LeaseEvent {}

    /**
     * The node answered.
     *
     * @param id its node id
     * @param runId its process
     * @param primary it is a primary and owns slots
     * @param fenced it refuses writes because it was told to
     * @param empty it holds no keys, or may lack some that the process before it had
     */
    record NodeSeen(NodeId id, String runId, boolean primary, boolean fenced, boolean empty) implements LeaseEvent {}

    /** The node's process is gone. */
    record NodeGone() implements LeaseEvent {}

    /**
     * The leader had the node promoted.
     *
     * @param readNanos when the order was read
     * @param guard tells it from others, and from the same order that comes once more
     */
    record Promoted(String runId, long readNanos, LeaseTiming timing, Guard guard) implements LeaseEvent {}

    /** The leader had the node fenced, by an order of that shard epoch: only a later order of a leader may lift that. */
    record FenceOrdered(long epoch) implements LeaseEvent {}

    /**
     * The leader had the node's writes paused; when that time has come without another word, the node must be fenced.
     *
     * @param graceNanos by which the server's own pause was made longer: see {@link LeaseKeeper#pauseGraceNanos}
     */
    record WritesPaused(long untilNanos, long graceNanos) implements LeaseEvent {
        public WritesPaused(long untilNanos) {
            this(untilNanos, 0);
        }
    }

    /** The leader had the pause ended. */
    record WritesResumed() implements LeaseEvent {}

    /** The leader had the node's fence lifted. */
    record UnfenceOrdered() implements LeaseEvent {}

    /** An {@link LeaseEffect.Ask} was answered by one of those asked. */
    record Answered(long round, NodeId by, boolean promised) implements LeaseEvent {}

    /** An {@link LeaseEffect.Fence} ended: the node refuses writes, or nobody knows. */
    record FenceEnded(boolean done) implements LeaseEvent {}

    /**
     * An {@link LeaseEffect.Examine} ended.
     *
     * @param waitedNanos for how long the process could have run since its start, and had no processor; 0 when nobody can tell
     */
    record Examined(String runId, long waitedNanos) implements LeaseEvent {}
}
