package io.slotkeeper.coordinator.publish;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.coordinator.json.JsonText;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.map.SlotMapDelta;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;

/** Encodes the JSON frames specified in docs/protocol.md. Stateless and thread-safe. */
public final class FrameEncoder {
    /** The {@code mode} of a group of servers without cluster mode. */
    public static final String STANDALONE = "standalone";

    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private FrameEncoder() {}

    /** Encodes the whole map as a snapshot frame. */
    public static MapFrame snapshot(SlotMap map) {
        ObjectNode frame = frame(MapFrame.Type.SNAPSHOT, map.version());
        frame.set("shards", shards(map.shards(), map));
        frame.set("migrations", migrations(map.migrations()));
        return encoded(MapFrame.Type.SNAPSHOT, map.version(), frame);
    }

    /**
     * Encodes one change as a change frame.
     *
     * @param after the map after the change
     */
    public static MapFrame change(SlotMapDelta delta, SlotMap after) {
        ObjectNode frame = frame(MapFrame.Type.CHANGE, delta.version());
        frame.put("cause", delta.cause());
        frame.set("shards", shards(delta.shards(), after));
        ArrayNode removed = frame.putArray("removedShards");
        delta.removedShards().forEach(removed::add);
        delta.migrations().ifPresent(open -> frame.set("migrations", migrations(open)));
        return encoded(MapFrame.Type.CHANGE, delta.version(), frame);
    }

    /** Encodes the answer to a stream client's ping that asks whether its map is current. */
    static String current(long version, long ping) {
        return "{\"type\":\"current\",\"version\":" + version + ",\"ping\":" + ping + "}";
    }

    /** Encodes a shard in the format of frames and of the REST API. */
    public static ObjectNode shard(Shard shard, SlotMap map) {
        ObjectNode json = JSON.objectNode().put("id", shard.id()).put("epoch", shard.epoch());
        if (shard.isStandalone()) {
            json.put("mode", STANDALONE);
        }
        json.set("slots", slots(visibleSlots(shard)));
        json.put("state", shard.state().label());
        json.set("primary", node(shard.primary(), map));
        ArrayNode replicas = json.putArray("replicas");
        shard.replicas().forEach(replica -> replicas.add(node(replica, map)));
        return withInSyncSet(json, shard, map);
    }

    /** Adds {@code acks} and {@code inSync} to an object if the shard protects confirmed writes, and returns the object. */
    public static ObjectNode withInSyncSet(ObjectNode json, Shard shard, SlotMap map) {
        map.acksOf(shard).ifPresent(acks -> {
            ArrayNode inSync = json.put("acks", acks).putArray("inSync");
            map.inSyncSets().get(shard.id()).members().forEach(member -> inSync.add(member.hex()));
        });
        return json;
    }

    /** Returns the slots that users see. A group has none, although the map represents its keyspace as all slots. */
    public static SlotSet visibleSlots(Shard shard) {
        return shard.isStandalone() ? SlotSet.empty() : shard.slots();
    }

    /** Encodes slots as ranges, each with its first and last slot. */
    public static ArrayNode slots(SlotSet slots) {
        ArrayNode array = JSON.arrayNode();
        slots.ranges().forEach(range -> array.addArray().add(range.first()).add(range.last()));
        return array;
    }

    private static ArrayNode migrations(List<SlotMove> open) {
        ArrayNode array = JSON.arrayNode();
        for (SlotMove move : open) {
            array.addObject().put("from", move.from()).put("to", move.to()).set("slots", slots(move.slots()));
        }
        return array;
    }

    /** Encodes a node in the format of frames. */
    public static ObjectNode node(Node node, SlotMap map) {
        ObjectNode json = JSON.objectNode()
                .put("id", node.id().hex())
                .put("host", node.host())
                .put("port", node.port())
                .put("zone", node.zone());
        if (map.isDown(node)) {
            json.put("down", true);
        }
        map.externalAddressOf(node)
                .ifPresent(address ->
                        json.putObject("outside").put("host", address.host()).put("port", address.port()));
        return json;
    }

    private static ObjectNode frame(MapFrame.Type type, long version) {
        return JSON.objectNode().put("type", type.label()).put("version", version);
    }

    private static ArrayNode shards(Collection<Shard> shards, SlotMap map) {
        ArrayNode array = JSON.arrayNode();
        shards.forEach(shard -> array.add(shard(shard, map)));
        return array;
    }

    private static MapFrame encoded(MapFrame.Type type, long version, ObjectNode json) {
        byte[] bytes = JsonText.write(json);
        return new MapFrame(type, version, new String(bytes, StandardCharsets.UTF_8), Buffer.buffer(bytes));
    }
}
