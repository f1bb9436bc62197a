package io.slotkeeper.transfer.lostwrites;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.resp.DatabaseKey;
import io.slotkeeper.resp.SavedEntry;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A record of lost writes, as downloaded from its agent.
 *
 * @param summary its entry in {@code GET /v1/lost-writes}
 * @param writes the lost commands, oldest first
 * @param values the final value of each key that they touch, as far as it was saved
 */
public record LostWritesRecord(
        JsonNode summary, List<SavedEntry.Write> writes, Map<DatabaseKey, SavedEntry.Value> values) {
    public static final String PATH = "/v1/lost-writes";

    public static LostWritesRecord download(CoordinatorClient client, JsonNode summary) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        String path = PATH + "/" + Json.text(summary.path("id")) + "/data?offset=";
        byte[] chunk;
        do {
            chunk = Base64.getDecoder()
                    .decode(Json.parse(client.get(path + file.size()))
                            .path("data")
                            .asText());
            file.writeBytes(chunk);
        } while (chunk.length > 0);
        return read(summary, new ByteArrayInputStream(file.toByteArray()));
    }

    /** The file also has commands that the successor received, because the agent saved them before it knew the fork. */
    static LostWritesRecord read(JsonNode summary, InputStream file) throws IOException {
        long cut = summary.path("cut").asLong();
        List<SavedEntry.Write> writes = new ArrayList<>();
        Map<DatabaseKey, SavedEntry.Value> values = new HashMap<>();
        SavedEntry.readAll(file, entry -> {
            if (entry instanceof SavedEntry.Value value) {
                values.put(value.key(), value);
            } else if (entry instanceof SavedEntry.Write write && write.position() > cut) {
                writes.add(write);
            }
        });
        return new LostWritesRecord(summary, writes, values);
    }

    public String id() {
        return Json.text(summary.path("id"));
    }

    public String shard() {
        return Json.text(summary.path("shard"));
    }

    /** Returns the writes that touch a selected key, or no key that is known. */
    public List<SavedEntry.Write> writes(Predicate<DatabaseKey> selected) {
        return writes.stream()
                .filter(write -> write.keys().isEmpty() || write.keys().stream().anyMatch(selected))
                .toList();
    }

    /** Returns the sets of keys that go back together or not at all, because a transaction, script or command links them. */
    public List<Set<DatabaseKey>> units(Predicate<DatabaseKey> selected) {
        Map<Long, List<DatabaseKey>> transactions = new LinkedHashMap<>();
        writes.forEach(write -> transactions
                .computeIfAbsent(write.transaction(), number -> new ArrayList<>())
                .addAll(write.keys()));
        Map<DatabaseKey, List<Long>> transactionsOf = new LinkedHashMap<>();
        transactions.forEach((number, keys) -> keys.forEach(key ->
                transactionsOf.computeIfAbsent(key, any -> new ArrayList<>()).add(number)));
        List<Set<DatabaseKey>> units = new ArrayList<>();
        Set<DatabaseKey> assigned = new HashSet<>();
        for (DatabaseKey first : transactionsOf.keySet()) {
            Set<DatabaseKey> unit = new LinkedHashSet<>();
            Deque<DatabaseKey> linked = new ArrayDeque<>(List.of(first));
            while (!linked.isEmpty()) {
                DatabaseKey key = linked.remove();
                if (assigned.add(key)) {
                    unit.add(key);
                    transactionsOf
                            .get(key)
                            .forEach(number ->
                                    linked.addAll(Objects.requireNonNullElse(transactions.remove(number), List.of())));
                }
            }
            if (unit.stream().anyMatch(selected)) {
                units.add(unit);
            }
        }
        return units;
    }

    /** Returns whether the successor has certainly not received a write. Otherwise the saved values may be older than the primary's. */
    public boolean isCertainlyLost(SavedEntry.Write write) {
        // In an AOF, a position is the offset of the marker before the write. The first one may be a guess.
        long fork = summary.path("forkOffset").asLong(-1);
        return summary.path("exact").asBoolean()
                || (fork >= 0
                        && write.position() >= fork
                        && write.position() > writes.get(0).position());
    }

    /** Returns the command that gives a key in the selected database a saved state. An empty dump deletes the key. */
    public static byte[][] restoreCommand(DatabaseKey key, long expiresAtMillis, String dump, boolean replace) {
        List<String> words = dump.isEmpty()
                ? List.of("DEL", key.name())
                : List.of("RESTORE", key.name(), Long.toString(expiresAtMillis), dump, "ABSTTL");
        return Stream.concat(words.stream(), Stream.of("REPLACE").filter(word -> replace && !dump.isEmpty()))
                .map(word -> word.getBytes(StandardCharsets.ISO_8859_1))
                .toArray(byte[][]::new);
    }
}
