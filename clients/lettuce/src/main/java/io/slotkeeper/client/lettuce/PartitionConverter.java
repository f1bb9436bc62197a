package io.slotkeeper.client.lettuce;

import io.lettuce.core.RedisURI;
import io.lettuce.core.cluster.models.partitions.Partitions;
import io.lettuce.core.cluster.models.partitions.RedisClusterNode;
import io.lettuce.core.cluster.models.partitions.RedisClusterNode.NodeFlag;
import io.netty.util.NetUtil;
import io.slotkeeper.client.Node;
import io.slotkeeper.client.Shard;
import io.slotkeeper.client.SlotMap;
import io.slotkeeper.core.slot.SlotSet;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Converts the slot map to Lettuce's {@link Partitions}. Thread-safe.
 *
 * <p>Replicas that the map marks as down are left out. A failed primary is also excluded briefly, because its mark
 * follows the failover. Lettuce then closes its connections and sends the queued commands to the new primary, instead
 * of waiting for the old one to return. A replica that no longer accepts connections is excluded in the same way.
 *
 * <p>A primary that is down but has no successor stays, so that a command for all primaries fails instead of returning
 * an incomplete result.
 */
final class PartitionConverter {
    static final Duration EXCLUSION_TIME = Duration.ofSeconds(1);

    private final RedisURI settings;
    private final Map<String, Long> excludedAt = new HashMap<>();

    /**
     * Template nodes that hold only a slot set. Cloning one is fast, whereas Lettuce would set the slots one by one
     * while commands wait.
     */
    private final Map<SlotSet, RedisClusterNode> owners = new HashMap<>();

    private SlotMap map = SlotMap.empty();

    /** Creates a converter that applies the credentials, TLS settings and timeout of this URI to all nodes. */
    PartitionConverter(RedisURI settings) {
        this.settings = settings;
    }

    /**
     * Returns whether a map changes the routing compared with the last one. A change of a shard's state alone does not.
     */
    synchronized boolean changesRouting(SlotMap next) {
        return map.version() == 0
                || next.shards().size() != map.shards().size()
                || !next.shards().stream()
                        .allMatch(shard ->
                                map.shard(shard.id()).filter(shard::servesAs).isPresent());
    }

    /**
     * The primaries that a map has replaced and that may no longer respond.
     *
     * @param failed the primaries whose failover was observed
     * @param doubtful the primaries that may also have been replaced by a switchover, and may be healthy
     */
    record ReplacedPrimaries(List<Node> failed, List<Node> doubtful) {}

    /** Applies a new map, and excludes the primaries that have failed. */
    synchronized ReplacedPrimaries update(SlotMap next) {
        Map<Boolean, List<Node>> lost =
                next.primariesLostSince(map).stream().collect(Collectors.partitioningBy(this::isFailingOver));
        ReplacedPrimaries replaced = new ReplacedPrimaries(lost.get(true), lost.get(false));
        exclude(replaced.failed());
        map = next;
        return replaced;
    }

    private boolean isFailingOver(Node primary) {
        return map.shards().stream()
                .filter(Shard::failingOver)
                .flatMap(shard -> shard.primary().stream())
                .anyMatch(primary::equals);
    }

    synchronized void exclude(List<Node> formerPrimaries) {
        formerPrimaries.forEach(former -> excludedAt.put(former.id(), System.nanoTime()));
    }

    /**
     * Excludes the replica at an address.
     *
     * @return false if there is no such replica, or it is already excluded
     */
    synchronized boolean excludeReplica(InetSocketAddress address) {
        return map.shards().stream()
                .flatMap(shard -> shard.liveReplicas().stream())
                .filter(replica -> hasAddress(replica, address))
                .findFirst()
                .map(replica -> excludedAt.putIfAbsent(replica.id(), System.nanoTime()) == null)
                .orElse(false);
    }

    /** Compares IP addresses as bytes, because an IPv6 address has several spellings. */
    static boolean hasAddress(Node node, InetSocketAddress address) {
        byte[] ip = NetUtil.createByteArrayFromIpAddressString(node.host());
        boolean sameHost = (ip == null || address.isUnresolved())
                ? node.host().equals(address.getHostString())
                : Arrays.equals(ip, address.getAddress().getAddress());
        return sameHost && node.port() == address.getPort();
    }

    /** Returns whether a node is excluded, so that its connections are closed or about to be closed. */
    synchronized boolean isExcluded(Node node) {
        return excludedAt.containsKey(node.id())
                || map.shards().stream()
                        .anyMatch(
                                shard -> shard.isDown(node) && shard.replicas().contains(node));
    }

    /** Returns the partitions of the latest map, without the replicas that are down or excluded. */
    synchronized Partitions partitions() {
        long now = System.nanoTime();
        excludedAt.values().removeIf(since -> now - since >= EXCLUSION_TIME.toNanos());
        owners.keySet().retainAll(map.shards().stream().map(Shard::slots).collect(Collectors.toSet()));
        List<RedisClusterNode> nodes = new ArrayList<>();
        for (Shard shard : map.shards()) {
            shard.primary().ifPresent(primary -> {
                RedisClusterNode owner = owners.computeIfAbsent(shard.slots(), PartitionConverter::owning);
                nodes.add(describe(owner.clone(), primary, null, NodeFlag.UPSTREAM));
                shard.liveReplicas().stream()
                        .filter(replica -> !excludedAt.containsKey(replica.id()))
                        .forEach(replica ->
                                nodes.add(describe(new RedisClusterNode(), replica, primary.id(), NodeFlag.REPLICA)));
            });
        }
        // Add all nodes in one call, because each call rebuilds the whole slot table.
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
        // Lettuce does not read from a replica with offset 0, because it assumes that the replica has no data yet.
        known.setReplOffset(1);
        return known;
    }
}
