package io.slotkeeper.simulation.loss;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Knows every map that a client may still hold, and therefore the lowest number of acknowledgments with which any
 * client may consider a write confirmed (docs/confirmed-writes.md).
 */
final class ClientMaps {
    /** A client uses a map for 3 s, and a coordinator may call it current for 2 s after it was replaced. */
    private static final long USABLE_NANOS = 5_000_000_000L;

    private final Map<NodeId, List<Rule>> rules = new HashMap<>();
    private SlotMap current = SlotMap.empty();

    /** Clients may wait for that many acknowledgments until that time. */
    private record Rule(int acks, long untilNanos) {}

    void onCommitted(SlotMap map, long nanos) {
        if (map.version() == current.version()) {
            return;
        }
        for (Shard shard : current.shards()) {
            current.acksOf(shard).ifPresent(acks -> {
                add(shard, new Rule(acks, nanos + USABLE_NANOS));
                add(shard, new Rule(Math.max(acks, shard.replicas().size()), Long.MAX_VALUE));
            });
            if (map.shard(shard.id())
                    .filter(next -> next.replicas().size() > shard.replicas().size())
                    .isPresent()) {
                shard.nodes()
                        .forEach(node -> rulesOf(node.id())
                                .replaceAll(
                                        rule -> new Rule(rule.acks, Math.min(rule.untilNanos, nanos + USABLE_NANOS))));
            }
        }
        current = map;
    }

    private void add(Shard shard, Rule rule) {
        List<Rule> known = rulesOf(shard.primary().id());
        if (!known.contains(rule)) {
            known.add(rule);
        }
    }

    private List<Rule> rulesOf(NodeId node) {
        return rules.computeIfAbsent(node, first -> new ArrayList<>());
    }

    /** Returns the lowest reply to {@code WAIT} that confirms a write; the maximum integer if no map names the node. */
    int lowestAcks(NodeId node, long nanos) {
        int lowest = current.shardOf(node)
                .filter(shard -> shard.primary().id().equals(node))
                .map(shard -> current.acksOf(shard).orElse(Integer.MAX_VALUE))
                .orElse(Integer.MAX_VALUE);
        for (Rule rule : rulesOf(node)) {
            lowest = nanos <= rule.untilNanos ? Math.min(lowest, rule.acks) : lowest;
        }
        return lowest;
    }
}
