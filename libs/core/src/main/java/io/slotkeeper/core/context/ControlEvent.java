package io.slotkeeper.core.context;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.Presence;
import io.slotkeeper.core.record.ApplyOutcome;
import io.slotkeeper.core.record.ClusterState;
import io.slotkeeper.core.record.SlotMapRecord;
import io.slotkeeper.core.request.Request;

/** Something that the control loop has to know. */
public sealed interface ControlEvent {
    /** Time has passed; sent in the rhythm of the heartbeats, and when a {@link Effect.WakeUp} is due. */
    record Tick(long loopLagMillis) implements ControlEvent {}

    /**
     * This coordinator leads from now on.
     *
     * @param freshClusterId to be the cluster's id if it has none yet
     */
    record LeadershipGained(long term, ClusterState state, String freshClusterId) implements ControlEvent {}

    /** This coordinator does not lead any more. */
    record LeadershipLost() implements ControlEvent {}

    /** A record was committed and applied. */
    record RecordApplied(SlotMapRecord record, ApplyOutcome outcome) implements ControlEvent {}

    /** The state was replaced by a snapshot. */
    record StateReplaced(ClusterState state) implements ControlEvent {}

    /** A proposal did not get through, or nobody knows whether it did. */
    record ProposalFailed(SlotMapRecord record, String why) implements ControlEvent {}

    /** An agent has sent a heartbeat. */
    record HeartbeatReceived(Heartbeat heartbeat) implements ControlEvent {}

    /** Hazelcast found an agent's process gone. */
    record AgentDeparted(String agent) implements ControlEvent {}

    /** An agent answered a command. */
    record ReplyReceived(CommandReply reply) implements ControlEvent {}

    /**
     * No answer to a command.
     *
     * @param delivered false when the command certainly never reached the agent
     */
    record CommandLost(long commandId, boolean delivered) implements ControlEvent {}

    /**
     * This coordinator's own probe of a node ended.
     *
     * @param runId of the process that answered; empty if it requires a password or TLS
     */
    record NodeProbed(NodeId node, Presence found, String runId) implements ControlEvent {
        /** It is known that nobody else is there. */
        public NodeProbed(NodeId node, boolean answered) {
            this(node, answered ? Presence.ITSELF : Presence.NOBODY, "");
        }
    }

    /**
     * Somebody wants something of the leader. Answered exactly once, by an {@link Effect.Answer} with the same number.
     *
     * @param requestId unique among all requests of this coordinator
     */
    record Requested(long requestId, Request<?> request) implements ControlEvent {}

    /** A verified promotion has been handed to the subscribers. */
    record Published(String shard, long epoch, long publishMicros) implements ControlEvent {}

    /**
     * A majority of the coordinators has confirmed the leadership, asked after the round began.
     *
     * @param featureLevel the lowest {@link io.slotkeeper.core.protocol.FeatureLevel} of all coordinators; 0 while one has not announced its own
     */
    record LeadershipConfirmed(long round, int featureLevel) implements ControlEvent {}

    /** The leadership was not confirmed. */
    record LeadershipDoubted(long round) implements ControlEvent {}
}
