package io.slotkeeper.client.lettuce;

import io.lettuce.core.ReadFrom;
import io.lettuce.core.models.role.RedisNodeDescription;
import io.slotkeeper.client.Node;
import io.slotkeeper.client.SlotMapSubscription;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** A read preference that moves the nodes in one zone to the front of another preference's selection. Thread-safe. */
final class ZoneReads extends ReadFrom {
    private final SlotMapSubscription slots;
    private final String zone;
    private final ReadFrom candidates;

    ZoneReads(SlotMapSubscription slots, String zone, ReadFrom candidates) {
        this.slots = slots;
        this.zone = zone;
        this.candidates = candidates;
    }

    @Override
    public List<RedisNodeDescription> select(Nodes nodes) {
        Set<String> near = slots.map()
                .nodes()
                .filter(node -> node.zone().equals(zone))
                .map(Node::address)
                .collect(Collectors.toSet());
        return candidates.select(nodes).stream()
                .sorted(Comparator.comparing((RedisNodeDescription node) -> !near.contains(
                        node.getUri().getHost() + ":" + node.getUri().getPort())))
                .toList();
    }

    @Override
    protected boolean isOrderSensitive() {
        return true;
    }
}
