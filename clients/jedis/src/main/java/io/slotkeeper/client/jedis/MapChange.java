package io.slotkeeper.client.jedis;

import io.slotkeeper.client.Node;
import io.slotkeeper.client.Shard;
import io.slotkeeper.client.SlotMap;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redis.clients.jedis.HostAndPort;

/** The difference between two slot maps, as the addresses whose connections are affected. */
record MapChange(SlotMap before, SlotMap after) {
    /** Returns the nodes that are no longer primaries, for any reason. During a failover, the map lists the old one. */
    Set<HostAndPort> demoted() {
        return onlyIn(before, after, shard -> shard.primary().stream());
    }

    Set<HostAndPort> promoted() {
        return onlyIn(after, before, shard -> shard.primary().stream());
    }

    Set<HostAndPort> wentDown() {
        return onlyIn(after, before, MapChange::downNodes);
    }

    Set<HostAndPort> noLongerDown() {
        return onlyIn(before, after, MapChange::downNodes);
    }

    /**
     * Returns the nodes that may never reply, and whose work other nodes have taken over: failed primaries, replicas
     * that went down, and nodes that left the map. After a switchover, the former primary still replies.
     */
    Set<HostAndPort> abandoned() {
        return Stream.concat(
                        after.primariesLostSince(before).stream().map(MapChange::addressOf),
                        onlyIn(before, after, Shard::servingNodes).stream())
                .collect(Collectors.toSet());
    }

    static HostAndPort addressOf(Node node) {
        return new HostAndPort(node.host(), node.port());
    }

    private static Stream<Node> downNodes(Shard shard) {
        return shard.nodes().filter(shard::isDown);
    }

    private static Set<HostAndPort> onlyIn(SlotMap one, SlotMap other, Function<Shard, Stream<Node>> nodes) {
        Set<HostAndPort> excluded = addresses(other, nodes).collect(Collectors.toSet());
        return addresses(one, nodes)
                .filter(address -> !excluded.contains(address))
                .collect(Collectors.toSet());
    }

    private static Stream<HostAndPort> addresses(SlotMap map, Function<Shard, Stream<Node>> nodes) {
        return map.shards().stream().flatMap(nodes).map(MapChange::addressOf);
    }
}
