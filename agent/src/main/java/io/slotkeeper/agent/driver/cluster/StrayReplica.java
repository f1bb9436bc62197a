package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.node.ClusterNodeLine;
import io.slotkeeper.agent.node.ClusterNodesReply;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.Request;
import io.slotkeeper.agent.node.WatchedNode;
import io.slotkeeper.agent.slots.SlotCommands;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.SlotMark;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A replica that calls itself a primary without slots, and goes on replicating. Redis 7.2 and 8 do that when a node that they knew as a
 * primary says that it follows them. It refuses {@code CLUSTER REPLICATE} for its keys, and a takeover for its role; but a primary that hands
 * over its last slot follows the new owner, and keeps its keys. So it takes a slot and hands it over, in one transaction, of which no other
 * node hears. Gossip then tells it again who owns that slot.
 */
final class StrayReplica {
    private static final String FOLLOWS_LAST_SLOT = "cluster-allow-replica-migration";

    /** A slot that holds keys cannot be handed over, and Redis 8 does not tell which do. */
    private static final int MOST_ATTEMPTS = 32;

    private final WatchedNode node;

    StrayReplica(WatchedNode node) {
        this.node = node;
    }

    /** Whether the node is one, as it was last read. */
    boolean isStray() {
        boolean replicates = node.state()
                .view()
                .filter(view -> view.role() == NodeRole.REPLICA)
                .isPresent();
        return replicates
                && node.clusterNodes()
                        .map(ClusterNodesReply::myself)
                        .filter(self ->
                                self.flags().contains("master") && self.slots().isEmpty())
                        .isPresent();
    }

    /** Has it follow a primary that it knows. It stays as it is when every slot that is tried holds keys. */
    Future<Void> follow(NodeId primary) {
        Future<Void> attempts = Future.succeededFuture();
        for (int slot : slotsToTry(primary)) {
            attempts = attempts.compose(before ->
                    isStray() ? node.runAndRead(handOver(slot, primary)).mapEmpty() : Future.succeededFuture());
        }
        return attempts;
    }

    /** Those of other shards first. */
    private int[] slotsToTry(NodeId primary) {
        SlotSet own = node.clusterNodes()
                .flatMap(nodes -> nodes.node(primary))
                .map(ClusterNodeLine::slots)
                .orElse(SlotSet.empty());
        return IntStream.concat(SlotSet.all().minus(own).stream(), own.stream())
                .limit(MOST_ATTEMPTS)
                .toArray();
    }

    private List<Request> handOver(int slot, NodeId primary) {
        boolean allowed = node.state()
                .view()
                .filter(view -> view.config().allowsMigration())
                .isPresent();
        Request unassign = NodeRequests.of("CLUSTER", "DELSLOTS", Integer.toString(slot));
        List<Request> requests = new ArrayList<>(List.of(
                NodeRequests.of("MULTI"),
                NodeRequests.configSet(FOLLOWS_LAST_SLOT, "yes"),
                unassign,
                NodeRequests.of("CLUSTER", "ADDSLOTS", Integer.toString(slot))));
        requests.addAll(SlotCommands.set(SlotMark.Kind.NODE, slot, primary));
        requests.addAll(List.of(
                unassign, NodeRequests.configSet(FOLLOWS_LAST_SLOT, allowed ? "yes" : "no"), NodeRequests.of("EXEC")));
        return requests;
    }
}
