package io.slotkeeper.core.agent;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.LeaseGrant;
import io.slotkeeper.core.protocol.LeaseTiming;

/** An input of the {@link LeaseKeeper}. */
public sealed interface LeaseEvent {
    /** A timer tick. Sent periodically, and when a {@link LeaseEffect.WakeAt} is due. */
    record Tick() implements LeaseEvent {}

    /** The leader has acknowledged a heartbeat with a lease. */
    record Granted(LeaseGrant grant) implements LeaseEvent {}

    /**
     * The node has answered a probe.
     *
     * @param id the node ID
     * @param runId the run ID of the node's process
     * @param primary whether the node is a primary that owns slots
     * @param fenced whether the node is fenced
     * @param empty whether the node has no keys, or may lack keys that its previous process had
     * @param timerExpired whether the node has a {@link TimerPause}
     */
    record NodeProbed(NodeId id, String runId, boolean primary, boolean fenced, boolean empty, boolean timerExpired)
            implements LeaseEvent {}

    /** The node's process is down. */
    record NodeDown() implements LeaseEvent {}

    /**
     * The leader has sent a command to promote the node.
     *
     * @param readNanos when the agent read the command
     * @param guard distinguishes the command from other commands and from its own duplicates
     */
    record Promoted(String runId, long readNanos, LeaseTiming timing, Guard guard) implements LeaseEvent {}

    /**
     * The leader has sent a command to fence the node, with the given shard epoch. Only a later command from a leader
     * may lift this fence.
     */
    record FenceCommanded(long epoch) implements LeaseEvent {}

    /** Like {@link FenceCommanded}, but the node does not answer, so the keeper has to send the fence until it does. */
    record FenceRequired(long epoch) implements LeaseEvent {}

    /** The leader has paused writes on the node. If the leader has not ended the pause by {@code untilNanos}, the node must be fenced. */
    record WritesPaused(long untilNanos) implements LeaseEvent {}

    /** The leader has ended the write pause. */
    record WritesResumed() implements LeaseEvent {}

    /** The leader has sent a command to lift the node's fence. */
    record UnfenceCommanded() implements LeaseEvent {}

    /** A peer has replied to a {@link LeaseEffect.RequestPeerLease}. */
    record PeerReplied(long round, NodeId peer, boolean granted) implements LeaseEvent {}

    /**
     * A {@link LeaseEffect.Fence} has completed. If {@code done} is true, the node rejects writes; otherwise its state
     * is unknown.
     */
    record FenceCompleted(boolean done) implements LeaseEvent {}
}
