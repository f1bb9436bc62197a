package io.slotkeeper.client.lettuce;

import io.lettuce.core.ReadFrom;
import io.lettuce.core.models.role.RedisNodeDescription;
import io.slotkeeper.client.Node;
import io.slotkeeper.client.SlotMapSubscription;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** A read preference that orders nodes first by zone, and then puts replicas before the primary. Thread-safe. */
final class ZoneReads extends ReadFrom {
    private final SlotMapSubscription slots;
    private final String zone;

    ZoneReads(SlotMapSubscription slots, String zone) {
        this.slots = slots;
        this.zone = zone;
    }

    @Override
    public List<RedisNodeDescription> select(Nodes nodes) {
        Set<String> near = slots.map()
                .nodes()
                .filter(node -> node.zone().equals(zone))
                .map(Node::address)
                .collect(Collectors.toSet());
        return nodes.getNodes().stream()
                .sorted(Comparator.comparing((RedisNodeDescription node) -> !near.contains(
                                node.getUri().getHost() + ":" + node.getUri().getPort()))
                        .thenComparing(node -> node.getRole().isUpstream()))
                .toList();
    }

    @Override
    protected boolean isOrderSensitive() {
        return true;
    }
}
