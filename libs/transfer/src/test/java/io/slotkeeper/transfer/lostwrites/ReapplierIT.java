package io.slotkeeper.transfer.lostwrites;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.FreePorts;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.resp.CommandStream;
import io.slotkeeper.resp.DatabaseKey;
import io.slotkeeper.resp.SavedEntry;
import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.testkit.RedisServer;
import io.slotkeeper.testkit.RedisServerOptions;
import io.slotkeeper.transfer.lostwrites.ApplyPlan.Action;
import io.slotkeeper.transfer.node.NodeAccess;
import io.slotkeeper.transfer.node.NodeLink;
import io.slotkeeper.transfer.node.ShardMap;
import io.slotkeeper.transfer.node.ShardNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("quick")
class ReapplierIT {
    private static final NodeAccess OPEN = new NodeAccess(RedisAccess.none(), Optional.empty(), false);

    private final List<SavedEntry.Write> writes = new ArrayList<>();
    private final Map<DatabaseKey, SavedEntry.Value> values = new HashMap<>();
    private RedisServer server;
    private NodeLink primary;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        RedisServerOptions options =
                RedisServerOptions.in(directory, FreePorts.reserve()).withoutClusterMode();
        server = new RedisServer(RedisBinary.find(), options).start().awaitAnswering(Duration.ofSeconds(30));
        primary = NodeLink.open(new ShardNode("a", "127.0.0.1", server.port()), OPEN);
    }

    @BeforeEach
    void clear() throws IOException {
        writes.clear();
        values.clear();
        primary.require("FLUSHALL");
    }

    @AfterAll
    void stop() {
        primary.close();
        server.close();
    }

    @Test
    void withoutOverwriteNoExistingKeyChanges() throws IOException {
        for (long seed = 0; seed < 100; seed++) {
            clear();
            Random random = new Random(seed);
            // Each name is the prefix of the next, so copies collide with live keys and with each other.
            List<String> names =
                    Stream.iterate("k", name -> "p" + name).limit(6).toList();
            for (String name : names) {
                if (random.nextBoolean()) {
                    save(random.nextInt(3), name, random.nextInt(4) == 0 ? "" : dumpOf("v" + random.nextInt(3)));
                }
                if (random.nextBoolean()) {
                    primary.require("SET", name, "v" + random.nextInt(3));
                }
            }
            Map<String, String> before = contents();
            Optional<String> prefix = Optional.of("p").filter(text -> random.nextBoolean());

            ApplyPlan result = apply(key -> false, prefix);

            assertThat(contents())
                    .as("seed %d", seed)
                    .hasSize(before.size()
                            + (prefix.isPresent() ? result.steps(Action.COPY).size() : 0))
                    .matches(after -> after.entrySet().containsAll(before.entrySet()));
        }
    }

    @Test
    void copiesHaveTheSavedValuesAndAreMadeOnce() throws IOException {
        save(1, "order", dumpOf("pending"));
        primary.require("SET", "order", "paid");

        apply(key -> false, Optional.of("lost:"));

        assertThat(contents()).isEqualTo(Map.of("order", "paid", "lost:order", "pending"));
        assertThat(apply(key -> false, Optional.of("lost:")).steps(Action.UNCHANGED))
                .hasSize(1);
    }

    @Test
    void theKeysOfARenameGoBackTogetherOrNotAtAll() throws IOException {
        save(1, "from", "");
        save(1, "to", dumpOf("value"));
        primary.require("SET", "from", "value");

        assertThat(apply(key -> key.name().equals("from"), Optional.empty()).steps(Action.REFUSE))
                .hasSize(1);
        assertThat(contents()).isEqualTo(Map.of("from", "value"));

        apply(key -> true, Optional.empty());
        assertThat(contents()).isEqualTo(Map.of("to", "value"));
    }

    @Test
    void oneUnreadableValuePreventsAllWrites() throws IOException {
        save(1, "readable", dumpOf("value"));
        save(2, "from", "");
        save(2, "to", "the dump of a later server version");
        primary.require("SET", "from", "value");
        long changes = primary.require("INFO", "persistence").infoNumber("rdb_changes_since_last_save");

        assertThatThrownBy(() -> apply(key -> true, Optional.empty()))
                .hasMessageContaining("refuses the saved value of to");

        assertThat(contents()).isEqualTo(Map.of("from", "value"));
        assertThat(primary.require("INFO", "persistence").infoNumber("rdb_changes_since_last_save"))
                .isEqualTo(changes);
    }

    @Test
    void moreKeysThanOneBatchAreRestored() throws IOException {
        String dump = dumpOf("value");
        for (int i = 0; i < 5000; i++) {
            save(i, "key" + i, dump);
        }

        assertThat(apply(key -> true, Optional.empty()).steps(Action.OVERWRITE)).hasSize(5000);
        assertThat(primary.require("DBSIZE").integer()).isEqualTo(5000);
    }

    private void save(long transaction, String name, String dump) {
        DatabaseKey key = new DatabaseKey(0, name);
        writes.add(new SavedEntry.Write(1, transaction, List.of(key), new CommandStream.Command(List.of(), false)));
        values.put(key, new SavedEntry.Value(key, dump.isEmpty() ? "none" : "string", 0, "", dump));
    }

    private String dumpOf(String value) throws IOException {
        primary.require("SET", "scratch", value);
        byte[] dump = primary.require("DUMP", "scratch").bytes();
        primary.require("DEL", "scratch");
        return new String(dump, StandardCharsets.ISO_8859_1);
    }

    private ApplyPlan apply(Predicate<DatabaseKey> overwrite, Optional<String> prefix) throws IOException {
        ShardMap map = new ShardMap(1, List.of(new ShardMap.Shard("s1", 1, SlotSet.all(), List.of(primary.node()))));
        LostWritesRecord record = new LostWritesRecord(Json.parse("{}"), writes, values);
        try (Reapplier reapplier =
                new Reapplier(record, new ApplyPlan.Request(key -> true, overwrite, prefix), map, OPEN)) {
            return reapplier.execute(reapplier.plan());
        }
    }

    private Map<String, String> contents() throws IOException {
        Map<String, String> contents = new HashMap<>();
        for (ServerReply name : primary.require("KEYS", "*").elements()) {
            contents.put(name.text(), primary.require("GET", name.text()).text());
        }
        return contents;
    }
}
