package io.slotkeeper.procedures.roll;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.Json;

/** A node in the response of {@code GET /v1/status}. Missing values read as empty. */
record RollNode(JsonNode json) {
    /** More lag than this cannot be explained by the writes between two heartbeats. */
    private static final long MAX_LAG_BYTES = 16 << 20;

    String id() {
        return text("id");
    }

    String name() {
        return text("agent");
    }

    String host() {
        return text("host");
    }

    String port() {
        return text("port");
    }

    String zone() {
        return text("zone");
    }

    String shard() {
        return text("shard");
    }

    /** Returns the group that the node's agent names, even if the node is no member of it. */
    String group() {
        return text("group");
    }

    boolean hasKeys() {
        return json.path("keys").asLong() > 0;
    }

    String role() {
        return text("role");
    }

    String version() {
        return text("serverVersion");
    }

    String engine() {
        return text("engine");
    }

    String runId() {
        return text("runId");
    }

    /** Returns the name for messages, in the form that the coordinators use. */
    String label() {
        return Json.address(json) + " (" + name() + ")";
    }

    boolean isPrimary() {
        return role().equals("primary");
    }

    boolean isReplica() {
        return role().equals("replica");
    }

    boolean isStandby() {
        return json.path("priority").asInt(1) == 0;
    }

    boolean isDrained() {
        return json.path("drained").asBoolean();
    }

    boolean isLoading() {
        return text("process").equals("loading");
    }

    boolean isInSync() {
        return json.path("synced").asBoolean() && json.path("lagBytes").asLong() <= MAX_LAG_BYTES;
    }

    /** Returns whether the agent reports that this process is up. */
    boolean stillRuns(String runId) {
        return isUp() && runId().equals(runId);
    }

    /** Returns whether the agent reports a process other than this one. */
    boolean hasRestartedSince(String runId) {
        return !runId().isEmpty() && !runId().equals(runId);
    }

    /** Describes the server's condition, as a predicate of a sentence. */
    String condition() {
        if (isInSync()) {
            return isReplica() ? "is in sync" : "is up";
        }
        return isUp() && text("problem").equals("NONE") ? "is not in sync" : "is not usable (" + text("note") + ")";
    }

    private boolean isUp() {
        return json.path("agentAlive").asBoolean() && text("process").equals("up");
    }

    private String text(String field) {
        return Json.text(json.path(field));
    }
}
