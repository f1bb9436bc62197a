package io.slotkeeper.system;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Reads the slot map and the history of a cluster through its REST API. */
abstract class ClusterRestView {
    /** The timeout for steps that are quick on an idle machine, including the start of a process. */
    static final Duration SOON = Duration.ofSeconds(60);

    static final Duration START = Duration.ofMinutes(4);

    /** Returns a REST client for all coordinators. */
    abstract Rest rest();

    long version() {
        return rest().get("/v1/slots").path("version").asLong();
    }

    JsonNode shard(String id) {
        return rest().get("/v1/shards/" + id);
    }

    /** Returns the agent of the shard's primary according to the slot map. */
    String primary(String shard) {
        return agentOf(shard(shard).path("primary"));
    }

    /** Returns the agents of the shard's replicas according to the slot map. */
    List<String> replicas(String shard) {
        List<String> names = new ArrayList<>();
        shard(shard).path("replicas").forEach(node -> names.add(agentOf(node)));
        return names;
    }

    /** Returns the node ID of an agent's node. */
    String nodeId(String agent) {
        return rest().get("/v1/nodes/" + agent).path("id").asText();
    }

    private String agentOf(JsonNode node) {
        return rest().get("/v1/nodes/" + node.path("id").asText()).path("agent").asText();
    }

    /** Returns whether the shard owns the slot. */
    boolean owns(String shard, int slot) {
        return inSlots(shard(shard), slot);
    }

    /** Returns whether a shard's entry in the slot map contains the slot. */
    static boolean inSlots(JsonNode shard, int slot) {
        for (JsonNode range : shard.path("slots")) {
            if (slot >= range.path(0).asInt() && slot <= range.path(1).asInt()) {
                return true;
            }
        }
        return false;
    }

    /** Returns the IDs of all shards, such as {@code s1}. */
    List<String> shards() {
        List<String> ids = new ArrayList<>();
        rest().get("/v1/shards")
                .path("shards")
                .forEach(shard -> ids.add(shard.path("id").asText()));
        return ids;
    }

    /** Returns the sequence number of the newest history event. */
    long historyEnd() {
        JsonNode answer = rest().get("/v1/history?limit=1");
        return (answer.isArray() ? answer : answer.path("history"))
                .path(0)
                .path("sequence")
                .asLong();
    }

    /**
     * Waits until the history has had no new event for two seconds. The replaced settings are recorded about a second after
     * the start of a cluster, and repairs can follow on a busy machine.
     */
    void awaitIdle() {
        long[] last = {-1, 0};
        Await.until(START, () -> "two seconds without a history event", () -> {
            long end = historyEnd();
            if (end != last[0]) {
                last[0] = end;
                last[1] = System.nanoTime();
            }
            return System.nanoTime() - last[1] > 2_000_000_000L;
        });
    }

    /** Returns the history events after a sequence number, oldest first. */
    List<JsonNode> history(long since) {
        List<JsonNode> entries = new ArrayList<>();
        JsonNode answer = rest().get("/v1/history?limit=1000&since=" + since);
        (answer.isArray() ? answer : answer.path("history")).forEach(entries::add);
        return entries;
    }

    /** Waits for a history event, and returns it. */
    JsonNode awaitHistory(long since, String shard, String event, String code) {
        return Await.value(
                SOON,
                () -> event + " " + code + " of " + shard + " in the history " + history(since),
                () -> history(since).stream()
                        .filter(entry -> entry.path("shard").asText().equals(shard)
                                && entry.path("event").asText().equals(event)
                                && entry.path("code").asText().equals(code))
                        .findFirst());
    }
}
