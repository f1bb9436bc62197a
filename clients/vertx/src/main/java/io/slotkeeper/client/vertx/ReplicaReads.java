package io.slotkeeper.client.vertx;

import io.slotkeeper.client.Node;
import io.slotkeeper.client.Shard;
import io.vertx.redis.client.RedisReplicas;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;

/**
 * Selects the replicas that serve read-only commands.
 *
 * @param use the replica policy, with the same meaning as in Vert.x's own client
 * @param zone the zone whose nodes are preferred; empty for no preference
 */
record ReplicaReads(RedisReplicas use, String zone) {
    /** Returns the replicas to try before the primary, best first. Replicas that are down are left out. */
    Deque<Node> beforePrimary(Shard shard) {
        List<Node> nodes = new ArrayList<>(shard.liveReplicas());
        if (use == RedisReplicas.SHARE) {
            shard.primary().ifPresent(nodes::add);
        }
        Collections.shuffle(nodes);
        if (!zone.isEmpty()) {
            nodes.sort(Comparator.comparing((Node node) -> !node.zone().equals(zone))
                    .thenComparing(node -> isPrimary(node, shard)));
        }
        Deque<Node> before = new ArrayDeque<>();
        for (Node node : nodes) {
            if (isPrimary(node, shard)) {
                break;
            }
            before.add(node);
        }
        return before;
    }

    private static boolean isPrimary(Node node, Shard shard) {
        return shard.primary().filter(node::equals).isPresent();
    }

    boolean isEnabled() {
        return use != RedisReplicas.NEVER;
    }
}
