package io.slotkeeper.client.lettuce;

import io.lettuce.core.RedisURI;
import io.lettuce.core.cluster.models.partitions.Partitions;
import io.lettuce.core.cluster.models.partitions.RedisClusterNode;
import io.lettuce.core.cluster.models.partitions.RedisClusterNode.NodeFlag;
import io.slotkeeper.client.Node;
import io.slotkeeper.client.Shard;
import io.slotkeeper.client.SlotMap;
import io.slotkeeper.core.slot.SlotSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Says the slot map in Lettuce's words. A primary that was lost is left out for a moment: Lettuce then closes its connections, and sends
 * what waits there to the new primary; else it would wait until the old one is back. So is a replica that takes no connection any more. Thread-safe.
 */
final class PartitionFeed {
    static final Duration LEFT_OUT = Duration.ofSeconds(1);

    private final RedisURI settings;
    private final Map<String, Long> lostAt = new HashMap<>();

    /** Nodes with nothing but slots, to be copied: Lettuce takes slots one by one otherwise, while commands wait. */
    private final Map<SlotSet, RedisClusterNode> owners = new HashMap<>();

    private SlotMap map = SlotMap.empty();

    /** With the password, TLS settings and timeout of this address for all nodes. */
    PartitionFeed(RedisURI settings) {
        this.settings = settings;
    }

    /** Whether a map says anything else than the last one that Lettuce would notice: a change of state is none. */
    synchronized boolean isNews(SlotMap next) {
        return map.version() == 0
                || next.shards().size() != map.shards().size()
                || !next.shards().stream()
                        .allMatch(shard ->
                                map.shard(shard.id()).filter(shard::servesAs).isPresent());
    }

    /**
     * Primaries that a map has replaced, and that may answer no more.
     *
     * @param failed were seen to fail over
     * @param doubtful may as well have handed over in good health
     */
    record Losses(List<Node> failed, List<Node> doubtful) {}

    /** Takes a map; the primaries that have failed are left out from now on. */
    synchronized Losses take(SlotMap next) {
        Map<Boolean, List<Node>> lost =
                next.primariesLostSince(map).stream().collect(Collectors.partitioningBy(this::isFailingOver));
        Losses losses = new Losses(lost.get(true), lost.get(false));
        leaveOut(losses.failed());
        map = next;
        return losses;
    }

    private boolean isFailingOver(Node primary) {
        return map.shards().stream()
                .filter(Shard::failingOver)
                .flatMap(shard -> shard.primary().stream())
                .anyMatch(primary::equals);
    }

    synchronized void leaveOut(List<Node> formerPrimaries) {
        formerPrimaries.forEach(former -> lostAt.put(former.id(), System.nanoTime()));
    }

    /**
     * Leaves out the replica at an address.
     *
     * @return false if there is none, or it is left out already
     */
    synchronized boolean loseReplica(String host, int port) {
        return map.shards().stream()
                .flatMap(shard -> shard.replicas().stream())
                .filter(replica -> replica.host().equals(host) && replica.port() == port)
                .findFirst()
                .map(replica -> lostAt.putIfAbsent(replica.id(), System.nanoTime()) == null)
                .orElse(false);
    }

    /** Whether its connections have been or are about to be closed. */
    synchronized boolean isLeftOut(Node node) {
        return lostAt.containsKey(node.id());
    }

    /** The newest map, without those that are left out now. */
    synchronized Partitions partitions() {
        long now = System.nanoTime();
        lostAt.values().removeIf(since -> now - since >= LEFT_OUT.toNanos());
        owners.keySet().retainAll(map.shards().stream().map(Shard::slots).collect(Collectors.toSet()));
        List<RedisClusterNode> nodes = new ArrayList<>();
        for (Shard shard : map.shards()) {
            shard.primary().ifPresent(primary -> {
                RedisClusterNode owner = owners.computeIfAbsent(shard.slots(), PartitionFeed::owning);
                nodes.add(describe(owner.clone(), primary, null, NodeFlag.UPSTREAM));
                shard.replicas().stream()
                        .filter(replica -> !lostAt.containsKey(replica.id()))
                        .forEach(replica ->
                                nodes.add(describe(new RedisClusterNode(), replica, primary.id(), NodeFlag.REPLICA)));
            });
        }
        // All at once: each addition builds the table of all slots anew.
        Partitions partitions = new Partitions();
        partitions.addAll(nodes);
        return partitions;
    }

    private static RedisClusterNode owning(SlotSet slots) {
        RedisClusterNode owner = new RedisClusterNode();
        owner.setSlots(slots.stream().boxed().toList());
        owner.setFlags(EnumSet.noneOf(NodeFlag.class));
        return owner;
    }

    private RedisClusterNode describe(RedisClusterNode known, Node node, String primary, NodeFlag role) {
        RedisURI address = RedisURI.builder(settings)
                .withHost(node.host())
                .withPort(node.port())
                .build();
        known.setUri(address);
        known.setNodeId(node.id());
        known.setConnected(true);
        known.setSlaveOf(primary);
        known.setFlags(EnumSet.of(role));
        // Lettuce reads from no replica whose offset is 0: it would have no data yet.
        known.setReplOffset(1);
        return known;
    }
}
