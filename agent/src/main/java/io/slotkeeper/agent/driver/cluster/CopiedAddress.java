package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.node.ClusterNodesReply;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.core.map.NodeId;
import java.util.Optional;

/**
 * Notices a primary that has moved to another port of the same host: while the replica copied it, one port in the list of nodes went with one
 * that it copied from. When only the first has changed and the link is down, the replica looks where its primary no longer is.
 */
final class CopiedAddress {
    private Optional<Pair> linked = Optional.empty();

    private record Pair(NodeId primary, int listed, long copied) {}

    /**
     * The primary that the node follows; none when it looks for it in vain. See {@link ClusterNodesReply#followed}.
     *
     * <p>A primary whose address another server has got is listed without one. Redis that is told to follow it anew stops calling that server.
     * Valkey takes no notice, and could never be promoted if it passed for astray.
     */
    Optional<NodeId> followed(ClusterNodesReply nodes, InfoReply replication, boolean valkey) {
        Optional<NodeId> followed = nodes.followed(replication);
        Optional<Pair> now = followed.flatMap(nodes::node)
                .filter(line -> line.known() || !valkey)
                .map(line -> new Pair(line.id(), line.port(), replication.number("master_port", 0)));
        if (replication.linkUp()) {
            linked = now;
            return followed;
        }
        boolean left = now.isPresent()
                && linked.filter(before -> before.primary.equals(now.get().primary)
                                && before.copied == now.get().copied
                                && before.listed != now.get().listed)
                        .isPresent();
        return left ? Optional.empty() : followed;
    }
}
