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
 * Repairs a replica that lists itself as a primary without slots while it keeps replicating. Redis 7.2 and 8 enter this
 * state when a node that they knew as a primary announces that it is their replica.
 *
 * <p>Such a node rejects {@code CLUSTER REPLICATE} because it has keys, and rejects a takeover because of its role.
 * However, a primary that hands over its last slot becomes a replica of the new owner and keeps its keys. The node
 * therefore takes a slot and hands it over in one transaction, which no other node sees. Gossip then restores the
 * slot's real owner.
 */
final class StrayReplica {
    private static final String FOLLOWS_LAST_SLOT = "cluster-allow-replica-migration";

    /**
     * The number of slots to try. A slot that holds keys cannot be handed over, and Redis 8 does not report which slots
     * do.
     */
    private static final int MOST_ATTEMPTS = 32;

    private final WatchedNode node;

    StrayReplica(WatchedNode node) {
        this.node = node;
    }

    /** Returns whether the node was in this state at the last probe. */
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

    /**
     * Makes the node a replica of a primary that it knows. The node stays unchanged if every slot that is tried holds
     * keys.
     */
    Future<Void> follow(NodeId primary) {
        Future<Void> attempts = Future.succeededFuture();
        for (int slot : slotsToTry(primary)) {
            attempts = attempts.compose(before ->
                    isStray() ? node.runAndRead(handOver(slot, primary)).mapEmpty() : Future.succeededFuture());
        }
        return attempts;
    }

    /** Returns the slots to try, starting with those of other shards. */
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
