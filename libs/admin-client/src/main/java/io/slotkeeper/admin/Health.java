package io.slotkeeper.admin;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks whether a coordinator's status shows every node and every shard as healthy. */
public final class Health {
    private Health() {}

    /**
     * Returns the first health problem, as a clause.
     *
     * @param status the response of {@code GET /v1/status}
     * @return the problem; empty if the cluster is healthy
     */
    public static Optional<String> firstProblem(JsonNode status) {
        if (!status.hasNonNull("leader")) {
            return Optional.of("the coordinators have no leader");
        }
        if (!status.path("ready").asBoolean()) {
            boolean groups = Json.isStandalone(status);
            return Optional.of((groups ? "the groups are " : "the cluster is ") + Json.text(status.path("phase")) + ": "
                    + Json.text(status.path("text")));
        }
        if (!status.path("pauses").isEmpty()) {
            return Optional.of("automatic failovers are paused for maintenance");
        }
        return Stream.concat(
                        Json.elements(status.path("shards")).flatMap(shard -> shardProblem(shard).stream()),
                        Json.elements(status.path("nodes")).flatMap(node -> nodeProblem(node).stream()))
                .findFirst();
    }

    private static Optional<String> nodeProblem(JsonNode node) {
        String name = "node " + Json.text(node.path("agent"));
        if (!node.path("agentAlive").asBoolean()) {
            return Optional.of("the agent of " + name + " has stopped sending heartbeats");
        }
        if (!Json.text(node.path("process")).equals("up")) {
            return Optional.of("the process of " + name + " is " + Json.text(node.path("process")));
        }
        if (Json.text(node.path("role")).equals("replica")
                && !node.path("linkUp").asBoolean()) {
            return Optional.of(name + " is not in sync with its primary");
        }
        String note = Json.text(node.path("note"));
        return note.isEmpty() ? Optional.empty() : Optional.of(name + ": " + note);
    }

    private static Optional<String> shardProblem(JsonNode shard) {
        String name = (Json.isStandalone(shard) ? "group " : "shard ") + Json.text(shard.path("id"));
        if (!Json.text(shard.path("state")).equals("active")) {
            return Optional.of(name + " is " + Json.text(shard.path("state")));
        }
        return Json.elements(shard.path("findings"))
                .findFirst()
                .map(finding -> name + ": " + Json.text(finding.path("text")));
    }
}
