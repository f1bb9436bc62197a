package io.slotkeeper.core.protocol;

import io.slotkeeper.core.codec.AddedField;
import io.slotkeeper.core.map.NodeId;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The leader's acknowledgement of a heartbeat. It permits one server process to accept writes for a limited time.
 *
 * @param term the leader's Raft term as a {@link FencingToken}. The leader confirmed its leadership after the heartbeat arrived
 * @param shard the shard whose primary the node is
 * @param sentNanos the send time of the acknowledged heartbeat, on the agent's clock. The lease starts at that time
 * @param runId the run ID of the process that holds the lease
 * @param timing the lease duration and the related timeouts
 * @param peers the agents of all replicas of the shard
 * @param timers absent if the leader or the agent runs release 0.4.0
 */
public record LeaseGrant(
        long term,
        String shard,
        long sentNanos,
        String runId,
        LeaseTiming timing,
        List<LeasePeer> peers,
        @AddedField Optional<Timers> timers)
        implements WireMessage {

    /**
     * The part of a grant about lease timers.
     *
     * @param holders the peers whose timers can justify a failover. The process needs no peer lease from the others
     * @param millis the length of the shortest timer
     * @param inCutover whether writes must stay paused for a slot migration, which an earlier agent process may have begun
     */
    public record Timers(List<NodeId> holders, long millis, boolean inCutover) {
        public Timers {
            holders = List.copyOf(holders);
        }
    }

    public LeaseGrant {
        Objects.requireNonNull(shard);
        Objects.requireNonNull(runId);
        Objects.requireNonNull(timing);
        peers = List.copyOf(peers);
    }

    /**
     * Decodes a grant.
     *
     * @throws io.slotkeeper.core.codec.MalformedEncodingException if the bytes are not a valid grant in this format
     */
    public static LeaseGrant decode(byte[] bytes) {
        return WireFormat.decode(bytes, "lease grant", LeaseGrant.class);
    }
}
