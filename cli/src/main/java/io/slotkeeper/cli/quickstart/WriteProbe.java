package io.slotkeeper.cli.quickstart;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.cli.redis.NodeAddress;
import io.slotkeeper.cli.redis.RedisCallException;
import io.slotkeeper.cli.redis.RedisSession;
import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.local.HashTags;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Writes a key to every shard and removes it: the cluster is writable when its clients can write, not when it says so. */
final class WriteProbe implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final RedisSession redis;

    WriteProbe(Optional<String> password) {
        this.redis = new RedisSession(new RedisAccess(Optional.empty(), password, Optional.empty()), TIMEOUT);
    }

    /** Has the keys for all slots found now: it takes some tens of milliseconds, which are free while the nodes take no write. */
    static void prepare() {
        keyIn(0);
    }

    private static String keyIn(int slot) {
        return "slotkeeper:probe:{" + HashTags.forSlot(slot) + "}";
    }

    /**
     * Tries every shard of a slot map.
     *
     * @return the first failure; empty when all shards take writes
     */
    Optional<String> firstFailure(JsonNode slotMap) {
        List<JsonNode> shards = Json.elements(slotMap.path("shards")).toList();
        if (shards.isEmpty()) {
            return Optional.of("no shard is published yet");
        }
        return shards.stream().map(this::write).flatMap(Optional::stream).findFirst();
    }

    private Optional<String> write(JsonNode shard) {
        JsonNode primary = shard.path("primary");
        String key = keyIn(shard.path("slots").path(0).path(0).asInt());
        NodeAddress address = NodeAddress.of(primary);
        try {
            // Expires by itself, in case the removal does not arrive.
            redis.call(address, "SET", key, "1", "EX", "10");
            redis.call(address, "DEL", key);
            return Optional.empty();
        } catch (RedisCallException e) {
            return Optional.of(shard.path("id").asText() + " refuses writes: " + e.getMessage());
        }
    }

    @Override
    public void close() {
        redis.close();
    }
}
