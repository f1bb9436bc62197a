package io.slotkeeper.coordinator.group;

import io.slotkeeper.core.request.RefusalCode;
import io.vertx.core.json.JsonObject;
import java.util.Optional;

/**
 * The result of a {@link GroupChange}.
 *
 * @param refusal the reason code if the change was refused
 * @param text the message for the operator
 */
public record GroupChangeResult(Optional<RefusalCode> refusal, String text) {
    static GroupChangeResult done(String text) {
        return new GroupChangeResult(Optional.empty(), text);
    }

    static GroupChangeResult refused(RefusalCode code, String text) {
        return new GroupChangeResult(Optional.of(code), text);
    }

    /** Returns whether the change was refused for lack of a leader. Nothing was done then, so a retry is safe. */
    boolean lacksLeader() {
        return refusal.equals(Optional.of(RefusalCode.NOT_LEADER));
    }

    JsonObject toJson() {
        JsonObject json = new JsonObject().put("text", text);
        refusal.ifPresent(code -> json.put("code", code.name()));
        return json;
    }

    static GroupChangeResult of(JsonObject json) {
        return new GroupChangeResult(
                Optional.ofNullable(json.getString("code")).map(RefusalCode::valueOf), json.getString("text"));
    }
}
