package io.slotkeeper.procedures.drill;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.procedures.redis.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The current layout of the shard under a drill.
 *
 * @param shard the shard ID
 * @param primary the primary's address
 * @param primaryAgent the name of the primary's agent
 * @param replicaAgent the name of the first replica's agent
 * @param nodes the addresses of all nodes of the shard
 * @param slots a few of the shard's slots, for the writers. In a group, the one slot is only part of the key names
 * @param standalone whether the shard is a group without cluster mode
 */
record DrillTarget(
        String shard,
        NodeAddress primary,
        String primaryAgent,
        String replicaAgent,
        List<NodeAddress> nodes,
        List<Integer> slots,
        boolean standalone) {
    private static final int SLOT_COUNT = 8;

    /**
     * Finds the shard in the response of {@code GET /v1/status}.
     *
     * @param shardId the shard ID; empty for the first shard
     * @throws CommandFailure if the shard does not exist or has no replica
     */
    static DrillTarget of(JsonNode status, String shardId) {
        JsonNode shard = Json.elements(status.path("shards"))
                .filter(each -> shardId.isEmpty() || Json.text(each.path("id")).equals(shardId))
                .findFirst()
                .orElseThrow(() -> CommandFailure.failed("There is no shard '" + shardId + "'. The shards are "
                        + Json.elements(status.path("shards"))
                                .map(each -> Json.text(each.path("id")))
                                .collect(Collectors.joining(", "))
                        + "."));
        String id = Json.text(shard.path("id"));
        JsonNode replica = Json.elements(shard.path("replicas"))
                .findFirst()
                .orElseThrow(() -> CommandFailure.failed(
                        "Shard " + id + " has no replica to fail over to. Choose another shard with --shard."));
        List<NodeAddress> nodes = new ArrayList<>(List.of(NodeAddress.of(shard.path("primary"))));
        Json.elements(shard.path("replicas")).forEach(node -> nodes.add(NodeAddress.of(node)));
        boolean standalone = Json.isStandalone(shard);
        return new DrillTarget(
                id,
                NodeAddress.of(shard.path("primary")),
                agentOf(status, shard.path("primary")),
                agentOf(status, replica),
                nodes,
                standalone ? List.of(0) : slots(shard.path("slots")),
                standalone);
    }

    /** Describes where the writers' keys are. */
    String keyspace() {
        return standalone
                ? "database 0 of group " + shard
                : "slots " + slots.getFirst() + " to " + slots.getLast() + " of shard " + shard;
    }

    /** Names what a fault hits. */
    String victimOf(DrilledFault fault) {
        return switch (fault.role()) {
            case PRIMARY -> shard + " " + primaryAgent;
            case REPLICA -> shard + " " + replicaAgent;
            case SHARD -> shard;
            case LEADER -> "leader";
        };
    }

    private static String agentOf(JsonNode status, JsonNode node) {
        return Json.elements(status.path("nodes"))
                .filter(each -> Json.text(each.path("id")).equals(Json.text(node.path("id"))))
                .findFirst()
                .map(each -> Json.text(each.path("agent")))
                .orElse("");
    }

    /** Returns the first few slots of the shard's ranges. */
    private static List<Integer> slots(JsonNode ranges) {
        return Json.elements(ranges)
                .flatMap(range -> IntStream.rangeClosed(
                                range.path(0).asInt(), range.path(1).asInt())
                        .boxed())
                .limit(SLOT_COUNT)
                .toList();
    }
}
