package io.slotkeeper.cli.quickstart;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.local.HashTags;
import io.slotkeeper.procedures.redis.NodeAddress;
import io.slotkeeper.procedures.redis.RedisCallException;
import io.slotkeeper.procedures.redis.RedisSession;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Writes and deletes a key on every shard. The cluster counts as writable only when a client can write, whatever its
 * status reports.
 */
final class WriteProbe implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final RedisSession redis;

    WriteProbe(Optional<String> password) {
        this.redis = new RedisSession(new RedisAccess(Optional.empty(), password, Optional.empty()), TIMEOUT);
    }

    /**
     * Precomputes the hash tags of all slots. This takes tens of milliseconds, which cost nothing while the nodes still
     * reject writes.
     */
    static void prepare() {
        keyIn(0);
    }

    private static String keyIn(int slot) {
        return "slotkeeper:probe:{" + HashTags.forSlot(slot) + "}";
    }

    /**
     * Writes to every shard of a slot map.
     *
     * @return the first failure; empty if all shards accept writes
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
            // The TTL removes the key if the DEL is lost.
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
