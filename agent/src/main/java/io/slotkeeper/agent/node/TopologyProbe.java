package io.slotkeeper.agent.node;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.LooseEnds;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The part of a probe that depends on the server's mode: which node this is, whom it follows, and which keys it serves. {@link NodeProbe} sends
 * these requests in one pipeline with its own. A node driver implements it, without I/O.
 *
 * <p>The methods that read replies throw {@link IllegalArgumentException} if a reply is malformed.
 */
public interface TopologyProbe {
    /**
     * The node's identity and place among the others. The components are those of {@link NodeView}.
     *
     * @param followed the primary that the node follows, if it is a replica
     */
    record Position(
            NodeId id,
            Optional<NodeId> followed,
            long configEpoch,
            SlotSet slots,
            long viewDigest,
            int knownNodes,
            LooseEnds looseEnds) {}

    /** Returns the requests of every heartbeat. A server that is loading must refuse one of them, and a stale replica none. */
    List<Request> lightRequests();

    /** Returns the additional requests of a full probe. */
    List<Request> fullRequests();

    /** Returns the {@code CONFIG GET} for the settings of this mode. */
    Request settingsRequest();

    /** Returns the problem that an error reply reveals, such as a server in another mode. */
    Optional<NodeProblem> problemOfError(NodeReply error);

    /** Returns the problem that the reply to {@link #settingsRequest} reveals. */
    Optional<NodeProblem> problemOfSettings(NodeReply settings);

    /** Returns why a primary that holds keys cannot be managed, if so. */
    Optional<NodeProblem> problemOfData();

    /** Reads the replies to {@link #lightRequests}. */
    void readLight(List<NodeReply> replies, InfoReply replication);

    /** Reads the replies to {@link #fullRequests}, right after {@link #readLight}. */
    void readFull(List<NodeReply> replies, InfoReply server, Map<String, String> settings);

    /** Whether the last light probe shows that {@link #position} may be outdated. */
    boolean isStale();

    /** Returns the result of the last full probe; empty before the first. */
    Optional<Position> position();

    /** Whether the node serves clients, fences aside. */
    boolean isServing();

    /** Whether the node is responsible for keys if it is a primary, so that replicas may hold data that it has lost. */
    boolean ownsKeys();

    /** Whether another node is migrating keys to this one. */
    boolean isImporting();

    /** Returns the node's view of its cluster; always empty without cluster mode. */
    Optional<ClusterNodesReply> clusterNodes();
}
