package io.slotkeeper.agent.node;

import io.slotkeeper.core.agent.NodeState;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.Capability;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** A node that accepts commands, together with its last reported state. Used on the agent's event loop. */
public interface WatchedNode extends NodeCommands {
    /** Returns the currently known state. */
    NodeState state();

    /** Returns the node's last {@code CLUSTER NODES} reply. */
    Optional<ClusterNodesReply> clusterNodes();

    /**
     * Returns whether the last probe was answered completely. If not, the node was loading or busy, and the view is
     * older.
     */
    boolean isViewFresh();

    /** Returns whether the server is known to be a release of Valkey with this capability. */
    boolean isValkeyWith(Capability capability);

    /** Runs a full probe now. Fails with {@link NodeLostException} if the node does not reply. */
    Future<Void> refresh();

    /**
     * Sends commands and a full probe in one pipeline, so that a command and its node report take one round trip.
     *
     * @return the replies to the commands, after the state has been updated. Fails with {@link NodeLostException} if
     *     the node does not reply
     */
    Future<List<NodeReply>> runAndRefresh(List<RedisRequest> commands);

    /** Returns the last reported state, if it {@linkplain #isViewFresh is fresh}. */
    default Optional<ReportedNodeState> freshView() {
        return view().filter(known -> isViewFresh());
    }

    /** Returns the last reported state, which may be outdated; empty before the first complete probe. */
    default Optional<ReportedNodeState> view() {
        return state().nodeState();
    }

    /** Returns whether there is a {@link #view}, and it meets the condition. */
    default boolean is(Predicate<ReportedNodeState> condition) {
        return view().filter(condition).isPresent();
    }

    default boolean isPrimary() {
        return is(view -> view.role() == NodeRole.PRIMARY);
    }

    default boolean isReplica() {
        return is(view -> view.role() == NodeRole.REPLICA);
    }

    /** Returns the slots of the {@link #view}; none if there is no view. */
    default SlotSet slots() {
        return view().map(ReportedNodeState::slots).orElse(SlotSet.empty());
    }

    /** Returns the line about a node from {@link #clusterNodes}. */
    default Optional<ClusterNodeLine> clusterNode(NodeId id) {
        return clusterNodes().flatMap(nodes -> nodes.node(id));
    }

    /** Returns the failure message for a command that needs a {@link #view} while there is none. */
    default String unusableMessage() {
        return "the node cannot be used: " + state().problem().text();
    }
}
