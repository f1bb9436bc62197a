package io.slotkeeper.transfer.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.resp.ServerReply;
import java.io.IOException;
import java.util.regex.Pattern;

/** The ID and address of a node, as in the slot map. */
public record ShardNode(String id, String host, int port) {
    /** A node lists migrating slots only in its own line of {@code CLUSTER NODES}. */
    private static final Pattern MIGRATING = Pattern.compile(" \\[([0-9]{1,5})->-");

    static ShardNode of(JsonNode node) {
        return new ShardNode(
                Json.text(node.path("id")),
                Json.text(node.path("host")),
                node.path("port").asInt());
    }

    static boolean isDown(JsonNode node) {
        return node.path("down").asBoolean();
    }

    /**
     * Throws if this primary has slots in the MIGRATING state, as a running or interrupted {@code redis-cli --cluster
     * reshard} leaves them. Some keys of such a slot are not on its owner, so a copy of the owner's data would miss them.
     *
     * @param clusterNodes its reply to {@code CLUSTER NODES}; an error reply passes the check
     */
    public void requireNoHalfMovedSlots(ServerReply clusterNodes) throws IOException {
        if (clusterNodes.isError()) {
            return;
        }
        SlotSet slots = SlotSet.ofSlots(
                MIGRATING.matcher(clusterNodes.text()).results().mapToInt(slot -> Integer.parseInt(slot.group(1))));
        if (!slots.isEmpty()) {
            throw new IOException(
                    "the slots " + slots + " of " + this
                            + " are half migrated, and some of their keys are on another node: finish that migration, or roll it back");
        }
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
