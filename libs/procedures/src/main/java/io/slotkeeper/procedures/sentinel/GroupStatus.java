package io.slotkeeper.procedures.sentinel;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.procedures.redis.NodeAddress;
import java.util.List;
import java.util.stream.Stream;

/**
 * A group, as the coordinators' status describes it.
 *
 * @param state the label of its {@link ShardState}
 * @param connectedReplicas the number of replicas that are up and connected to their primary
 * @param sentinels the Sentinels whose hellos the agents receive
 */
record GroupStatus(
        String name,
        String state,
        NodeAddress primary,
        List<NodeAddress> replicas,
        long connectedReplicas,
        List<NodeAddress> sentinels) {

    /** Returns the groups in a response of {@code GET /v1/status}; empty for a cluster. */
    static List<GroupStatus> allOf(JsonNode status) {
        return Json.elements(status.path("shards"))
                .filter(shard -> Json.isStandalone(shard))
                .map(shard -> of(shard, status))
                .toList();
    }

    private static GroupStatus of(JsonNode shard, JsonNode status) {
        String name = Json.text(shard.path("id"));
        List<JsonNode> nodes = Json.elements(status.path("nodes"))
                .filter(node -> Json.text(node.path("shard")).equals(name))
                .toList();
        return new GroupStatus(
                name,
                Json.text(shard.path("state")),
                NodeAddress.of(shard.path("primary")),
                Json.elements(shard.path("replicas")).map(NodeAddress::of).toList(),
                nodes.stream().filter(GroupStatus::isConnectedReplica).count(),
                nodes.stream()
                        .flatMap(node -> Json.elements(node.path("sentinels")))
                        .flatMap(address -> Addresses.parse(Json.text(address)).stream())
                        .distinct()
                        .toList());
    }

    private static boolean isConnectedReplica(JsonNode node) {
        return Json.text(node.path("role")).equals("replica")
                && Json.text(node.path("process")).equals("up")
                && node.path("linkUp").asBoolean();
    }

    boolean isIn(ShardState other) {
        return state.equals(other.label());
    }

    boolean isManaged() {
        return !isIn(ShardState.OBSERVED) && !isIn(ShardState.RELEASING);
    }

    boolean hasServer(NodeAddress address) {
        return Stream.concat(Stream.of(primary), replicas.stream()).anyMatch(each -> Addresses.areSame(each, address));
    }
}
