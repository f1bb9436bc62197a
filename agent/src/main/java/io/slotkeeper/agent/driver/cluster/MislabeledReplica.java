package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.node.ClusterNodeLine;
import io.slotkeeper.agent.node.ClusterNodesReply;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.WatchedNode;
import io.slotkeeper.agent.slots.SlotRequests;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.SlotStateChange;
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
final class MislabeledReplica {
    private static final String ALLOW_REPLICA_MIGRATION = "cluster-allow-replica-migration";

    /**
     * The number of slots to try. A slot that holds keys cannot be handed over, and Redis 8 does not report which slots
     * do.
     */
    private static final int MAX_ATTEMPTS = 32;

    private final WatchedNode node;

    MislabeledReplica(WatchedNode node) {
        this.node = node;
    }

    /** Returns whether the node was in this state at the last probe. */
    boolean isMislabeled() {
        boolean replicates = node.isReplica();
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
                    isMislabeled() ? node.runAndRefresh(handOver(slot, primary)).mapEmpty() : Future.succeededFuture());
        }
        return attempts;
    }

    /** Returns the slots to try, starting with those of other shards. */
    private int[] slotsToTry(NodeId primary) {
        SlotSet own = node.clusterNode(primary).map(ClusterNodeLine::slots).orElse(SlotSet.empty());
        return IntStream.concat(SlotSet.all().minus(own).stream(), own.stream())
                .limit(MAX_ATTEMPTS)
                .toArray();
    }

    private List<RedisRequest> handOver(int slot, NodeId primary) {
        boolean allowed = node.is(nodeState -> nodeState.config().allowsMigration());
        RedisRequest unassign = RedisRequest.of("CLUSTER", "DELSLOTS", Integer.toString(slot));
        List<RedisRequest> requests = new ArrayList<>(List.of(
                RedisRequest.MULTI,
                RedisRequest.configSet(ALLOW_REPLICA_MIGRATION, "yes"),
                unassign,
                RedisRequest.of("CLUSTER", "ADDSLOTS", Integer.toString(slot))));
        requests.addAll(SlotRequests.set(SlotStateChange.Kind.NODE, slot, primary));
        requests.addAll(List.of(
                unassign, RedisRequest.configSet(ALLOW_REPLICA_MIGRATION, allowed ? "yes" : "no"), RedisRequest.EXEC));
        return requests;
    }
}
