package io.slotkeeper.core.loop;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.Presence;
import io.slotkeeper.core.raftlog.ApplyOutcome;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.slotkeeper.core.request.Request;

/** An input of the control loop. */
public sealed interface ControlEvent {
    /** A timer tick. Sent at the heartbeat interval, and when an {@link Effect.WakeUp} is due. */
    record Tick(long loopLagMillis) implements ControlEvent {}

    /**
     * This coordinator has become the leader.
     *
     * @param freshClusterId the ID to assign if the cluster has none yet
     */
    record LeadershipGained(long term, ClusterState state, String freshClusterId) implements ControlEvent {}

    /** This coordinator is no longer the leader. */
    record LeadershipLost() implements ControlEvent {}

    /** A record was committed and applied. */
    record RecordApplied(SlotMapRecord record, ApplyOutcome outcome) implements ControlEvent {}

    /** The state was replaced by a snapshot. */
    record StateReplaced(ClusterState state) implements ControlEvent {}

    /** A proposal has failed, or its outcome is unknown. */
    record ProposalFailed(SlotMapRecord record, String reason) implements ControlEvent {}

    /** An agent has sent a heartbeat. */
    record HeartbeatReceived(Heartbeat heartbeat) implements ControlEvent {}

    /** Hazelcast has detected that an agent's process has left. */
    record AgentDeparted(String agent) implements ControlEvent {}

    /** An agent has replied to a command. */
    record ReplyReceived(CommandReply reply) implements ControlEvent {}

    /**
     * A command has received no reply.
     *
     * @param delivered false if the command certainly never reached the agent
     */
    record CommandLost(long commandId, boolean delivered) implements ControlEvent {}

    /**
     * This coordinator's own probe of a node has completed.
     *
     * @param runId the run ID of the process that answered; empty if the server requires a password or TLS
     */
    record NodeProbed(NodeId node, Presence found, String runId) implements ControlEvent {}

    /**
     * A request for the leader has arrived. The loop answers it exactly once, with an {@link Effect.Answer} that has
     * the same request ID.
     *
     * @param requestId unique among all requests to this coordinator
     */
    record Requested(long requestId, Request<?> request) implements ControlEvent {}

    /** A verified promotion has been published to the subscribers. */
    record Published(String shard, long epoch, long publishMicros) implements ControlEvent {}

    /**
     * A quorum of coordinators has confirmed this leadership. Each of them was asked after the round began.
     *
     * @param featureLevel the lowest {@link io.slotkeeper.core.protocol.FeatureLevel} of all coordinators; 0 until
     *     every coordinator has announced its level
     */
    record LeadershipConfirmed(long round, int featureLevel) implements ControlEvent {}

    /** A confirmation round has ended without a quorum. */
    record LeadershipUnconfirmed(long round) implements ControlEvent {}
}
