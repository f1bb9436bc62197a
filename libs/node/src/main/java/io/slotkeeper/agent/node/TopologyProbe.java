package io.slotkeeper.agent.node;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.TopologyAnomalies;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The part of a probe that depends on the server's mode: the node's identity, its primary, and the keys that it serves.
 * {@link NodeProbe} sends these requests in one pipeline with its own. Each node driver provides an implementation,
 * which does no I/O.
 *
 * <p>The methods that read replies throw {@link IllegalArgumentException} if a reply is malformed.
 */
public interface TopologyProbe {
    /**
     * The node's identity and place in the topology. The components match those of {@link ReportedNodeState}.
     *
     * @param followed the node's primary, if the node is a replica
     */
    record Position(
            NodeId id,
            Optional<NodeId> followed,
            long configEpoch,
            SlotSet slots,
            long viewDigest,
            int knownNodes,
            TopologyAnomalies anomalies) {}

    /** Returns the requests for every heartbeat. A stale replica must reject none of them. */
    List<RedisRequest> lightRequests();

    /** Returns the additional requests of a full probe. */
    default List<RedisRequest> fullRequests() {
        return List.of();
    }

    /** Returns the {@code CONFIG GET} for the settings of this mode. */
    RedisRequest settingsRequest();

    /** Returns the problem that an error reply reveals, such as a server in another mode. */
    default Optional<NodeProblem> problemOfError(NodeReply error) {
        return Optional.empty();
    }

    /** Returns the problem that the reply to {@link #settingsRequest} reveals. */
    Optional<NodeProblem> problemOfSettings(NodeReply settings);

    /** Returns whether the replies to {@link #lightRequests} show that the server is loading its data. */
    boolean isLoading(List<NodeReply> replies);

    /** Returns whether the settings that this mode requires are in effect. */
    boolean hasRequiredSettings(Map<String, String> settings);

    /**
     * Returns whether the server runs without cluster mode. Such a server accepts writes as soon as it has started, and
     * its settings do not show whether Slotkeeper manages it.
     */
    boolean isStandalone();

    /** Reads the replies to {@link #lightRequests}. */
    void readLight(List<NodeReply> replies, InfoReply replication);

    /** Reads the replies to {@link #fullRequests}, right after {@link #readLight}. */
    void readFull(List<NodeReply> replies, InfoReply server, Map<String, String> settings);

    /** Returns whether the last light probe shows that {@link #position} may be outdated. */
    boolean isStale();

    /** Returns the result of the last full probe; empty before the first. */
    Optional<Position> position();

    /** Returns whether the node serves clients, ignoring any fence. */
    default boolean isServing() {
        return true;
    }

    /** Returns the node's view of its cluster; always empty without cluster mode. */
    default Optional<ClusterNodesReply> clusterNodes() {
        return Optional.empty();
    }
}
