package io.slotkeeper.transfer.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.Json;

/** The ID and address of a node, as in the slot map. */
public record ShardNode(String id, String host, int port) {
    static ShardNode of(JsonNode node) {
        return new ShardNode(
                Json.text(node.path("id")),
                Json.text(node.path("host")),
                node.path("port").asInt());
    }

    static boolean isDown(JsonNode node) {
        return node.path("down").asBoolean();
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
