package io.slotkeeper.system;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** What a cluster says of itself at its REST interface: its slot map and its history. */
abstract class ClusterByRest {
    /** Bound for everything that takes a moment, or the start of a process, on an idle machine. */
    static final Duration SOON = Duration.ofSeconds(60);

    static final Duration START = Duration.ofMinutes(4);

    /** The interfaces of all coordinators. */
    abstract Rest rest();

    long version() {
        return rest().get("/v1/slots").path("version").asLong();
    }

    JsonNode shard(String id) {
        return rest().get("/v1/shards/" + id);
    }

    /** Agent of the shard's primary, by the slot map. */
    String primary(String shard) {
        return agentOf(shard(shard).path("primary"));
    }

    /** Agents of the shard's replicas, by the slot map. */
    List<String> replicas(String shard) {
        List<String> names = new ArrayList<>();
        shard(shard).path("replicas").forEach(node -> names.add(agentOf(node)));
        return names;
    }

    /** Node id of an agent's node. */
    String nodeId(String agent) {
        return rest().get("/v1/nodes/" + agent).path("id").asText();
    }

    private String agentOf(JsonNode node) {
        return rest().get("/v1/nodes/" + node.path("id").asText()).path("agent").asText();
    }

    /** Whether a slot is of the shard. */
    boolean owns(String shard, int slot) {
        return inSlots(shard(shard), slot);
    }

    /** Whether a slot is of the shard, as the slot map shows it. */
    static boolean inSlots(JsonNode shard, int slot) {
        for (JsonNode range : shard.path("slots")) {
            if (slot >= range.path(0).asInt() && slot <= range.path(1).asInt()) {
                return true;
            }
        }
        return false;
    }

    /** Shards: {@code s1} … */
    List<String> shards() {
        List<String> ids = new ArrayList<>();
        rest().get("/v1/shards")
                .path("shards")
                .forEach(shard -> ids.add(shard.path("id").asText()));
        return ids;
    }

    /** The newest sequence of the history. */
    long historyEnd() {
        List<JsonNode> entries = history(0);
        return entries.isEmpty()
                ? 0
                : entries.get(entries.size() - 1).path("sequence").asLong();
    }

    /** Waits until nothing has been done for two seconds: on a busy machine a start leaves something to repair. */
    void awaitCalm() {
        long[] last = {-1, 0};
        Await.until(START, () -> "two calm seconds", () -> {
            long end = historyEnd();
            if (end != last[0]) {
                last[0] = end;
                last[1] = System.nanoTime();
            }
            return System.nanoTime() - last[1] > 2_000_000_000L;
        });
    }

    /** Entries of the history above a sequence, oldest first. */
    List<JsonNode> history(long since) {
        List<JsonNode> entries = new ArrayList<>();
        JsonNode answer = rest().get("/v1/history?limit=1000&since=" + since);
        (answer.isArray() ? answer : answer.path("history")).forEach(entries::add);
        return entries;
    }

    /** Waits for an entry of the history. */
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
