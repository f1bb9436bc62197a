package io.slotkeeper.agent.node;

import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/** A node that takes commands, and what it said last. Used on the agent's event loop. */
public interface WatchedNode extends NodeCommands {
    /** What is known at this moment. */
    NodeState state();

    /** What the node said last of the cluster. */
    Optional<ClusterNodesReply> clusterNodes();

    /** Whether the node's last answer said all; otherwise it was loading or busy, and the view is older. */
    boolean isViewFresh();

    /** Whether the server is known to tell other nodes of a takeover only when the transaction around it is over. */
    boolean announcesAfterTransaction();

    /** Asks the node everything now. Fails with {@link NodeLostException}. */
    Future<Void> refresh();

    /**
     * Sends commands and, in the same pipeline, asks the node everything: one round trip for an order and its report.
     *
     * @return the replies to the commands; the state is read already. Fails with {@link NodeLostException}
     */
    Future<List<NodeReply>> runAndRead(List<Request> commands);
}
