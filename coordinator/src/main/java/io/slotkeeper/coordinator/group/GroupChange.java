package io.slotkeeper.coordinator.group;

import io.vertx.core.json.JsonObject;
import java.util.Optional;

/**
 * A request to add a coordinator to the group or to remove one.
 *
 * @param id the ID of the coordinator
 * @param address the Raft address ({@code host:port}) at which the coordinator waits to be added; empty to remove it
 */
public record GroupChange(String id, Optional<String> address) {
    JsonObject toJson() {
        JsonObject json = new JsonObject().put("id", id);
        address.ifPresent(here -> json.put("address", here));
        return json;
    }

    static GroupChange of(JsonObject json) {
        return new GroupChange(json.getString("id"), Optional.ofNullable(json.getString("address")));
    }
}
