package io.slotkeeper.blackbox.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The snapshot frame of docs/protocol.md. */
public record SlotMap(long version, List<Shard> shards) {
    static final SlotMap EMPTY = new SlotMap(-1, List.of());

    public record Node(String id, String address) {}

    /** {@code acks} is 0 if the shard does not protect confirmed writes. A group has no {@code slots}. */
    public record Shard(String id, JsonNode slots, boolean group, Node primary, List<Node> replicas, int acks) {
        private boolean owns(int slot) {
            for (JsonNode range : slots) {
                if (range.path(0).asInt() <= slot && slot <= range.path(1).asInt()) {
                    return true;
                }
            }
            return group;
        }

        public Stream<Node> nodes() {
            return Stream.concat(Stream.of(primary), replicas.stream());
        }
    }

    public static SlotMap parse(JsonNode frame) {
        List<Shard> shards = frame.path("shards")
                .valueStream()
                .filter(shard -> shard.hasNonNull("primary"))
                .map(shard -> new Shard(
                        shard.path("id").asText(),
                        shard.path("slots"),
                        shard.path("mode").asText().equals("standalone"),
                        node(shard.path("primary")),
                        shard.path("replicas").valueStream().map(SlotMap::node).toList(),
                        shard.path("acks").asInt(0)))
                .toList();
        return new SlotMap(frame.path("version").asLong(-1), shards);
    }

    private static Node node(JsonNode node) {
        return new Node(node.path("id").asText(), node.path("host").asText());
    }

    public Optional<Shard> shardOf(String tag) {
        int slot = slotOf(tag);
        return shards.stream().filter(shard -> shard.owns(slot)).findFirst();
    }

    /** CRC-16/XMODEM modulo 16384, as the Redis Cluster specification defines it. */
    public static int slotOf(String tag) {
        int crc = 0;
        for (byte next : tag.getBytes(UTF_8)) {
            crc ^= (next & 0xff) << 8;
            for (int bit = 0; bit < 8; bit++) {
                crc = (crc & 0x8000) == 0 ? crc << 1 : (crc << 1) ^ 0x1021;
            }
        }
        return crc & 0x3fff;
    }
}
