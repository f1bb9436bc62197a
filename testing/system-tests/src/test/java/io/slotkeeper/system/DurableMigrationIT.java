package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.local.HashTags;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Kills all servers after a migration. They have only save points, none of which is due. */
@ExtendWith(PrintLogs.class)
class DurableMigrationIT implements PrintLogs.Source {
    private static final int SLOT = 700;
    private static final String TAG = "{" + HashTags.forSlot(SLOT) + "}";
    private static final List<String> KEYS = List.of(TAG + "kept", TAG + "deleted", TAG + "rewritten");

    private final SystemCluster cluster =
            SystemCluster.start(SystemOptions.of("durable-migration", 2, 0).inOneJvm());
    private final String source = cluster.primary("s1");
    private final String target = cluster.primary("s2");

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Override
    public SystemCluster cluster() {
        return cluster;
    }

    @Test
    void savedKeysSurviveAndDeletedOnesStayDeleted() {
        saveKeys();
        migrate();
        try (RedisProbe owner = cluster.probe(target)) {
            assertThat(owner.info("total_forks")).isEqualTo("2");
        }
        restartAll();
        assertValues("old", "old", "old");

        command(target, "DEL", KEYS.get(1));
        save(target);
        restartAll();
        assertValues("old", null, "old");
    }

    /** The source's file predates the migration, as after one by release 0.4.0. */
    @Test
    void anOwnerThatHasLostKeysGetsThemFromTheSourcesOldFile() throws IOException {
        RedisBinary binary = RedisBinary.find();
        assumeTrue(binary.major() < 8 && !binary.isValkey(), "later servers delete such keys when they start");
        saveKeys();
        byte[] ofSource = Files.readAllBytes(rdbOf(source));
        migrate();
        command(target, "UNLINK", KEYS.get(0), KEYS.get(1));
        command(target, "SET", KEYS.get(2), "new");
        save(target);
        Files.write(rdbOf(source), ofSource);

        restartAll();

        cluster.awaitHistory(0, "s1", "DECISION_NOTED", "OUTDATED_COPIES_DELETED");
        assertValues("old", "old", "new");
        assertThat(cluster.owns("s2", SLOT)).isTrue();
    }

    private void saveKeys() {
        KEYS.forEach(key -> command(source, "SET", key, "old"));
        for (String node : List.of(source, target)) {
            command(node, "CONFIG", "SET", "save", "3600 1");
            save(node);
        }
    }

    private void migrate() {
        CommandResult moved = cluster.cli("move", "--slots", "0-2047", "--to", "s2");
        assertThat(moved.code()).as(moved.toString()).isZero();
    }

    private void restartAll() {
        List.of(source, target).forEach(node -> cluster.server(node).kill9());
        cluster.heal();
    }

    private void assertValues(String... values) {
        Await.asserted(SystemCluster.SOON, () -> {
            try (RedisProbe owner = cluster.probe(target);
                    RedisProbe former = cluster.probe(source)) {
                assertThat(KEYS).map(key -> owner.get(key).orElse(null)).containsExactly(values);
                assertThat(former.dbSize()).isZero();
            }
        });
    }

    private Path rdbOf(String node) {
        try (RedisProbe probe = cluster.probe(node)) {
            return Path.of(probe.config("dir"), probe.config("dbfilename"));
        }
    }

    private void save(String node) {
        try (RedisProbe probe = cluster.probe(node)) {
            probe.save();
        }
    }

    private void command(String node, String... words) {
        try (RedisProbe probe = cluster.probe(node)) {
            probe.command(words);
        }
    }
}
