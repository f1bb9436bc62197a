package io.slotkeeper.coordinator.topology.emulation;

import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.resp.Reply;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Answers {@code CLUSTER} subcommands from the slot map, as a Redis Cluster node would. Stateless. */
final class ClusterReplies {
    /** The node ID that a coordinator reports while the slot map has no nodes. */
    private static final String NO_NODE_ID = "0".repeat(40);

    private record Owned(SlotRange range, Shard shard) {}

    private ClusterReplies() {}

    static Reply answer(TopologyCommand command, TopologyView topology) {
        List<String> words = command.words();
        return switch (command.keyword(1)) {
            case "slots" -> slots(topology);
            case "shards" -> shards(topology);
            case "nodes" -> Reply.text(nodes(topology));
            case "info" -> Reply.text(info(topology));
            case "myid" ->
                Reply.text(topology.myself().map(node -> node.id().hex()).orElse(NO_NODE_ID));
            case "keyslot" ->
                words.size() == 3
                        ? Reply.number(command.slotAt(2))
                        : Reply.error("ERR CLUSTER KEYSLOT requires exactly one key");
            case "links" -> Reply.items();
            case "replicas", "slaves" -> replicas(words, topology);
            default ->
                Reply.error("ERR a coordinator supports only CLUSTER SLOTS, SHARDS, NODES, INFO, MYID, KEYSLOT and"
                        + " REPLICAS; use the slotkeeper command to change the cluster");
        };
    }

    // --- CLUSTER SLOTS -------------------------------------------------------------------------------------------

    private static Reply slots(TopologyView topology) {
        return new Reply.ArrayReply(topology.map().shards().stream()
                .flatMap(shard -> shard.slots().ranges().stream().map(range -> new Owned(range, shard)))
                .sorted(Comparator.comparingInt(owned -> owned.range().first()))
                .map(owned -> range(owned, topology))
                .toList());
    }

    private static Reply range(Owned owned, TopologyView topology) {
        List<Reply> items = new ArrayList<>();
        items.add(Reply.number(owned.range().first()));
        items.add(Reply.number(owned.range().last()));
        items.add(node(owned.shard().primary(), topology));
        // Omit replicas that are down, because a client may send reads to them right away.
        owned.shard().replicas().stream()
                .filter(replica -> !topology.isDown(replica))
                .forEach(replica -> items.add(node(replica, topology)));
        return new Reply.ArrayReply(items);
    }

    private static Reply node(Node node, TopologyView topology) {
        Address address = topology.addressOf(node);
        return Reply.items(
                Reply.text(address.host()),
                Reply.number(address.port()),
                Reply.text(node.id().hex()),
                Reply.items());
    }

    // --- CLUSTER SHARDS ------------------------------------------------------------------------------------------

    private static Reply shards(TopologyView topology) {
        return new Reply.ArrayReply(topology.map().shards().stream()
                .<Reply>map(shard -> new Reply.MapReply(List.of(
                        Reply.text("slots"),
                        new Reply.ArrayReply(shard.slots().ranges().stream()
                                .flatMap(range -> Stream.of(range.first(), range.last()))
                                .map(Reply::number)
                                .toList()),
                        Reply.text("nodes"),
                        new Reply.ArrayReply(shard.nodes()
                                .map(node -> member(node, shard, topology))
                                .toList()))))
                .toList());
    }

    private static Reply member(Node node, Shard shard, TopologyView topology) {
        Address address = topology.addressOf(node);
        List<Reply> fields = new ArrayList<>();
        add(fields, "id", Reply.text(node.id().hex()));
        add(fields, topology.encrypted() ? "tls-port" : "port", Reply.number(address.port()));
        add(fields, "ip", Reply.text(address.host()));
        add(fields, "endpoint", Reply.text(address.host()));
        add(fields, "role", Reply.text(isPrimary(node, shard) ? "master" : "replica"));
        add(fields, "replication-offset", Reply.number(0));
        add(fields, "health", Reply.text(isFailed(node, shard, topology) ? "fail" : "online"));
        return new Reply.MapReply(fields);
    }

    private static void add(List<Reply> fields, String name, Reply value) {
        fields.add(Reply.text(name));
        fields.add(value);
    }

    private static boolean isPrimary(Node node, Shard shard) {
        return shard.primary().equals(node);
    }

    private static boolean isFailed(Node node, Shard shard, TopologyView topology) {
        return topology.isDown(node) || shard.state() == ShardState.LOST;
    }

    // --- CLUSTER NODES -------------------------------------------------------------------------------------------

    private static String nodes(TopologyView topology) {
        if (topology.myself().isEmpty()) {
            return NO_NODE_ID + " " + topology.localAddress() + "@0 myself,master - 0 0 0 connected\n";
        }
        return topology.map().shards().stream()
                .flatMap(shard -> shard.nodes().map(node -> line(node, shard, topology) + "\n"))
                .collect(Collectors.joining());
    }

    /** Formats one node as specified in the Redis documentation of {@code CLUSTER NODES}. */
    private static String line(Node node, Shard shard, TopologyView topology) {
        boolean primary = isPrimary(node, shard);
        boolean failed = isFailed(node, shard, topology);
        String flags = (topology.myself().filter(node::equals).isPresent() ? "myself," : "")
                + (primary ? "master" : "slave")
                + (failed ? ",fail" : "");
        String slots = shard.slots().ranges().stream()
                .map(range ->
                        range.first() == range.last() ? " " + range.first() : " " + range.first() + "-" + range.last())
                .collect(Collectors.joining());
        return node.id() + " " + topology.addressOf(node) + "@" + node.busPort() + " " + flags + " "
                + (primary ? "-" : shard.primary().id()) + " 0 0 " + shard.epoch() + " "
                + (failed ? "disconnected" : "connected") + (primary ? slots : "");
    }

    private static Reply replicas(List<String> words, TopologyView topology) {
        Optional<Shard> found = topology.map().shards().stream()
                .filter(shard -> words.size() == 3 && shard.primary().id().hex().equals(words.get(2)))
                .findFirst();
        return found.<Reply>map(shard -> Reply.texts(shard.replicas().stream()
                        .map(replica -> line(replica, shard, topology))
                        .toList()))
                .orElseGet(
                        () -> Reply.error("ERR CLUSTER REPLICAS requires the node ID of a primary; see CLUSTER NODES"));
    }

    // --- CLUSTER INFO --------------------------------------------------------------------------------------------

    private static String info(TopologyView topology) {
        SlotMap map = topology.map();
        int assigned = 0;
        int failed = 0;
        long epoch = 0;
        for (Shard shard : map.shards()) {
            assigned += shard.slots().size();
            failed += isFailed(shard.primary(), shard, topology) ? shard.slots().size() : 0;
            epoch = Math.max(epoch, shard.epoch());
        }
        return lines(
                "cluster_enabled:1",
                "cluster_state:" + (map.coversAllSlots() && failed == 0 ? "ok" : "fail"),
                "cluster_slots_assigned:" + assigned,
                "cluster_slots_ok:" + (assigned - failed),
                "cluster_slots_pfail:0",
                "cluster_slots_fail:" + failed,
                "cluster_known_nodes:" + map.nodeCount(),
                "cluster_size:" + map.shards().size(),
                "cluster_current_epoch:" + epoch,
                "cluster_my_epoch:" + epoch,
                "cluster_stats_messages_sent:0",
                "cluster_stats_messages_received:0",
                "total_cluster_links_buffer_limit_exceeded:0");
    }

    static String lines(String... lines) {
        return String.join("\r\n", lines) + "\r\n";
    }
}
