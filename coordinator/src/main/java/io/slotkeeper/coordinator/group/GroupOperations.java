package io.slotkeeper.coordinator.group;

import io.slotkeeper.core.request.RefusalCode;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;

/** Lists and changes the coordinators of the group. Methods may be called from any thread. */
public interface GroupOperations {
    /**
     * A coordinator that is a member of the group or is waiting to be added.
     *
     * @param address the Raft address as {@code host:port}
     * @param votes true if the coordinator is a voter, false if it is waiting to be added
     */
    record ListedCoordinator(String id, String address, boolean votes) {}

    /** Returns the members of the group and the coordinators that are waiting to be added, sorted by ID. */
    Future<List<ListedCoordinator>> list();

    /** Executes the change on the leader. Waits up to three seconds for a leader to be elected. */
    Future<GroupChangeResult> request(GroupChange change);

    /**
     * A request to add a coordinator to the group or to remove one.
     *
     * @param id the ID of the coordinator
     * @param address the Raft address ({@code host:port}) at which the coordinator waits to be added; empty to remove it
     */
    record GroupChange(String id, Optional<String> address) {
        JsonObject toJson() {
            JsonObject json = new JsonObject().put("id", id);
            address.ifPresent(here -> json.put("address", here));
            return json;
        }

        static GroupChange of(JsonObject json) {
            return new GroupChange(json.getString("id"), Optional.ofNullable(json.getString("address")));
        }
    }

    /**
     * The result of a {@link GroupChange}.
     *
     * @param refusal the reason code if the change was refused
     * @param text the message for the operator
     */
    record GroupChangeResult(Optional<RefusalCode> refusal, String text) {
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
}
