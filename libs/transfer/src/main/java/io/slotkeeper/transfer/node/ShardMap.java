package io.slotkeeper.transfer.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The shards of a {@link DataScope}, according to the coordinators' slot map. */
public record ShardMap(long version, List<Shard> shards) {
    /**
     * One shard.
     *
     * @param epoch the shard epoch, which increases with every elected primary
     * @param nodes the replicas, followed by the primary
     */
    public record Shard(String id, long epoch, SlotSet slots, List<ShardNode> nodes) {
        /** Returns the primary. */
        public ShardNode primary() {
            return nodes.getLast();
        }

        public List<ShardNode> replicas() {
            return nodes.subList(0, nodes.size() - 1);
        }

        private static Shard of(JsonNode shard) {
            List<ShardNode> nodes = new ArrayList<>();
            Json.elements(shard.path("replicas")).map(ShardNode::of).forEach(nodes::add);
            nodes.add(ShardNode.of(shard.path("primary")));
            return new Shard(
                    Json.text(shard.path("id")),
                    shard.path("epoch").asLong(),
                    SlotSet.of(Json.elements(shard.path("slots"))
                            .map(range -> new SlotRange(
                                    range.path(0).asInt(), range.path(1).asInt()))
                            .toList()),
                    nodes);
        }
    }

    static JsonNode fetch(CoordinatorClient client) {
        return Json.parse(client.get("/v1/slots"));
    }

    /** Represents a group as one shard with all slots. Replicas that are down are left out. */
    static ShardMap ofGroup(JsonNode map, JsonNode group) {
        List<ShardNode> nodes = Stream.concat(
                        Json.elements(group.path("replicas")).filter(replica -> !ShardNode.isDown(replica)),
                        Stream.of(group.path("primary")))
                .map(ShardNode::of)
                .toList();
        Shard shard = new Shard(Json.text(group.path("id")), group.path("epoch").asLong(), SlotSet.all(), nodes);
        return new ShardMap(map.path("version").asLong(), List.of(shard));
    }

    /**
     * Reads the shards that own slots.
     *
     * @throws CommandFailure if some slots have no owner or their shard has no primary; such a cluster can be neither
     *     backed up nor restored into
     */
    static ShardMap ofCluster(JsonNode map) {
        List<Shard> shards = Json.elements(map.path("shards"))
                .filter(shard -> !shard.path("slots").isEmpty())
                .filter(shard -> shard.path("primary").hasNonNull("host"))
                .map(Shard::of)
                .toList();
        int owned = shards.stream().mapToInt(shard -> shard.slots().size()).sum();
        if (owned < KeySlot.SLOTS) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    (KeySlot.SLOTS - owned) + " slots have no shard with a primary. Repair the cluster first;"
                            + " `slotkeeper status` shows what is wrong.");
        }
        return new ShardMap(map.path("version").asLong(), shards);
    }

    /**
     * Returns the shard with this ID.
     *
     * @throws CommandFailure if there is no such shard
     */
    public Shard shard(String id) {
        return shards.stream()
                .filter(shard -> shard.id().equals(id))
                .findFirst()
                .orElseThrow(() ->
                        new CommandFailure(ExitCode.FAILED, "Shard " + id + " no longer exists or owns no slots."));
    }

    /** Returns the owner of each slot, indexed by slot. */
    public Shard[] owners() {
        Shard[] owners = new Shard[KeySlot.SLOTS];
        shards.forEach(shard -> shard.slots().stream().forEach(slot -> owners[slot] = shard));
        return owners;
    }

    /** Returns the slots that have a different owner in {@code after}. */
    public static SlotSet movedSlots(List<Shard> before, List<Shard> after) {
        Map<String, SlotSet> owned = before.stream().collect(Collectors.toMap(Shard::id, Shard::slots));
        return after.stream()
                .map(shard -> shard.slots().minus(owned.getOrDefault(shard.id(), SlotSet.empty())))
                .reduce(SlotSet.empty(), SlotSet::union);
    }

    /** Returns whether the same shards own the same slots in both maps. */
    public boolean hasSameOwners(ShardMap other) {
        return slots().equals(other.slots());
    }

    private Map<String, SlotSet> slots() {
        return shards.stream().collect(Collectors.toMap(Shard::id, Shard::slots));
    }
}
