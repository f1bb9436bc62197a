package io.slotkeeper.coordinator.topology.emulation;

import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.resp.Reply;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Answers {@code CLUSTER} subcommands from the slot map, as a Redis Cluster node would. Stateless. */
final class ClusterAnswers {
    /** The node ID that a coordinator reports while the slot map has no nodes. */
    private static final String NOBODY = "0".repeat(40);

    private record Owned(SlotRange range, Shard shard) {}

    private ClusterAnswers() {}

    static Reply answer(List<String> words, ClusterPicture picture) {
        String what = words.size() > 1 ? words.get(1).toLowerCase(Locale.ROOT) : "";
        return switch (what) {
            case "slots" -> slots(picture);
            case "shards" -> shards(picture);
            case "nodes" -> Reply.text(nodes(picture));
            case "info" -> Reply.text(info(picture));
            case "myid" ->
                Reply.text(picture.spokesman().map(node -> node.id().hex()).orElse(NOBODY));
            case "keyslot" ->
                words.size() == 3
                        ? Reply.number(slotOf(words.get(2)))
                        : Reply.problem("ERR CLUSTER KEYSLOT requires exactly one key");
            case "replicas", "slaves" -> replicas(words, picture);
            default ->
                Reply.problem(
                        "ERR a coordinator supports only CLUSTER SLOTS, SHARDS, NODES, INFO, MYID, KEYSLOT and" + " REPLICAS; use the slotkeeper command to change the cluster");
        };
    }

    static int slotOf(String key) {
        return KeySlot.of(key.getBytes(StandardCharsets.ISO_8859_1));
    }

    // --- CLUSTER SLOTS -------------------------------------------------------------------------------------------

    private static Reply slots(ClusterPicture picture) {
        return new Reply.Items(picture.map().shards().stream()
                .flatMap(shard -> shard.slots().ranges().stream().map(range -> new Owned(range, shard)))
                .sorted(Comparator.comparing(owned -> owned.range().first()))
                .map(owned -> range(owned, picture))
                .toList());
    }

    private static Reply range(Owned owned, ClusterPicture picture) {
        List<Reply> items = new ArrayList<>();
        items.add(Reply.number(owned.range().first()));
        items.add(Reply.number(owned.range().last()));
        items.add(node(owned.shard().primary(), picture));
        // Omit replicas that are down, because a client may send reads to them right away.
        owned.shard().replicas().stream()
                .filter(replica -> !picture.isDown(replica))
                .forEach(replica -> items.add(node(replica, picture)));
        return new Reply.Items(items);
    }

    private static Reply node(Node node, ClusterPicture picture) {
        Address address = picture.addressOf(node);
        return Reply.items(
                Reply.text(address.host()),
                Reply.number(address.port()),
                Reply.text(node.id().hex()),
                Reply.items());
    }

    // --- CLUSTER SHARDS ------------------------------------------------------------------------------------------

    private static Reply shards(ClusterPicture picture) {
        return new Reply.Items(picture.map().shards().stream()
                .<Reply>map(shard -> new Reply.Fields(List.of(
                        Reply.text("slots"),
                        new Reply.Items(shard.slots().ranges().stream()
                                .flatMap(range -> Stream.of(range.first(), range.last()))
                                .map(Reply::number)
                                .toList()),
                        Reply.text("nodes"),
                        new Reply.Items(shard.nodes()
                                .map(node -> member(node, shard, picture))
                                .toList()))))
                .toList());
    }

    private static Reply member(Node node, Shard shard, ClusterPicture picture) {
        Address address = picture.addressOf(node);
        List<Reply> fields = new ArrayList<>();
        add(fields, "id", Reply.text(node.id().hex()));
        add(fields, picture.encrypted() ? "tls-port" : "port", Reply.number(address.port()));
        add(fields, "ip", Reply.text(address.host()));
        add(fields, "endpoint", Reply.text(address.host()));
        add(fields, "role", Reply.text(isPrimary(node, shard) ? "master" : "replica"));
        add(fields, "replication-offset", Reply.number(0));
        add(fields, "health", Reply.text(isFailed(node, shard, picture) ? "fail" : "online"));
        return new Reply.Fields(fields);
    }

    private static void add(List<Reply> fields, String name, Reply value) {
        fields.add(Reply.text(name));
        fields.add(value);
    }

    private static boolean isPrimary(Node node, Shard shard) {
        return shard.primary().equals(node);
    }

    private static boolean isFailed(Node node, Shard shard, ClusterPicture picture) {
        return picture.isDown(node) || shard.state() == ShardState.LOST;
    }

    // --- CLUSTER NODES -------------------------------------------------------------------------------------------

    private static String nodes(ClusterPicture picture) {
        if (picture.spokesman().isEmpty()) {
            return NOBODY + " " + picture.here() + "@0 myself,master - 0 0 0 connected\n";
        }
        return picture.map().shards().stream()
                .flatMap(shard -> shard.nodes().map(node -> line(node, shard, picture) + "\n"))
                .collect(Collectors.joining());
    }

    /** Formats one node as specified in the Redis documentation of {@code CLUSTER NODES}. */
    private static String line(Node node, Shard shard, ClusterPicture picture) {
        boolean primary = isPrimary(node, shard);
        boolean failed = isFailed(node, shard, picture);
        String flags = (picture.spokesman().filter(node::equals).isPresent() ? "myself," : "")
                + (primary ? "master" : "slave")
                + (failed ? ",fail" : "");
        String slots = shard.slots().ranges().stream()
                .map(range ->
                        range.first() == range.last() ? " " + range.first() : " " + range.first() + "-" + range.last())
                .collect(Collectors.joining());
        return node.id() + " " + picture.addressOf(node) + "@" + node.busPort() + " " + flags + " "
                + (primary ? "-" : shard.primary().id()) + " 0 0 " + shard.epoch() + " "
                + (failed ? "disconnected" : "connected") + (primary ? slots : "");
    }

    private static Reply replicas(List<String> words, ClusterPicture picture) {
        Optional<Shard> found = picture.map().shards().stream()
                .filter(shard -> words.size() == 3 && shard.primary().id().hex().equals(words.get(2)))
                .findFirst();
        return found.<Reply>map(shard -> Reply.texts(shard.replicas().stream()
                        .map(replica -> line(replica, shard, picture))
                        .toList()))
                .orElseGet(
                        () -> Reply.problem("ERR CLUSTER REPLICAS requires the node ID of a primary; see CLUSTER NODES"));
    }

    // --- CLUSTER INFO --------------------------------------------------------------------------------------------

    private static String info(ClusterPicture picture) {
        SlotMap map = picture.map();
        int assigned = 0;
        int failed = 0;
        long epoch = 0;
        for (Shard shard : map.shards()) {
            assigned += shard.slots().size();
            failed += isFailed(shard.primary(), shard, picture) ? shard.slots().size() : 0;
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
                "cluster_my_epoch:" + epoch);
    }

    static String lines(String... lines) {
        return String.join("\r\n", lines) + "\r\n";
    }
}
