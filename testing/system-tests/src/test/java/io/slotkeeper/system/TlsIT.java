package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.local.HashTags;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.Certificates;
import io.slotkeeper.testkit.HistoryChecker;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.WriteLoad;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests two shards whose nodes accept only TLS and require a client certificate. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(PrintLogs.class)
class TlsIT implements PrintLogs.Source {
    private static final int KEYS = 200;
    private static final int COPIED = 700;
    private static final int MIGRATED = 800;
    private static final int SAVED = 900;

    private SystemCluster cluster;

    @BeforeAll
    void start(@TempDir Path directory) {
        assumeTrue(RedisBinary.find().hasTls(), "this redis-server was built without TLS");
        cluster = SystemCluster.start(
                SystemOptions.of("tls", 2, 1).inOneJvm().withSecurity(Security.mutualTls(Certificates.in(directory))));
    }

    @AfterAll
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Override
    public SystemCluster cluster() {
        return cluster;
    }

    @Test
    void servesAndFailsOver() {
        ClusterChecks.assertServes(cluster, 2, 1);
        String former = cluster.primary("s1");
        try (WriteLoad load = cluster.load(2)) {
            load.awaitMore(100, SystemCluster.SOON);
            long killed = cluster.server(former).kill9();
            load.awaitAckSentAfter(killed, slot -> true, SystemCluster.SOON);
            cluster.heal();
            HistoryChecker.Report report = cluster.checker().check(load.stop());
            assertThat(report.unreadable()).isEmpty();
        }
        assertThat(cluster.replicas("s1")).contains(former);
    }

    @Test
    void slotsMoveWithTheirKeys() {
        String from = cluster.owns("s1", COPIED) ? "s1" : "s2";
        try (RedisProbe source = cluster.probe(cluster.primary(from));
                RedisProbe target = cluster.probe(cluster.primary(other(from)))) {
            fill(source, COPIED);
            move(COPIED, other(from));
            assertHolds(target, COPIED);
        }
    }

    /**
     * The target already holds one of the keys, so all keys go by {@code MIGRATE} through the migration port of the
     * target's agent.
     */
    @Test
    void keysOfAManuallyOpenedSlotMigrateThroughTheMigrationPort() {
        String from = cluster.owns("s1", MIGRATED) ? "s1" : "s2";
        try (RedisProbe source = cluster.probe(cluster.primary(from));
                RedisProbe target = cluster.probe(cluster.primary(other(from)))) {
            fill(source, MIGRATED);
            target.command("CLUSTER", "SETSLOT", Integer.toString(MIGRATED), "IMPORTING", source.nodeId());
            target.command("ASKING");
            target.command("SET", key(MIGRATED, 7), "value 7");
            move(MIGRATED, other(from));
            assertHolds(target, MIGRATED);
        }
    }

    /** The user has only the permissions that docs/backup.md lists. */
    @Test
    void aDedicatedUserCanBackUpAndRestore(@TempDir Path temporary) throws IOException {
        Path password = Files.writeString(temporary.resolve("password"), "secret\n");
        Await.until(
                SystemCluster.SOON,
                () -> "a user for backups",
                () -> run(
                                        "users",
                                        "set",
                                        "saver",
                                        "--password-file=" + password,
                                        "--rules=~* +ping +info +replconf +psync +config|get +config|set +dbsize +restore")
                                .code()
                        == 0);
        String owner = cluster.owns("s1", SAVED) ? "s1" : "s2";
        try (RedisProbe node = cluster.probe(cluster.primary(owner))) {
            fill(node, SAVED);
            List<String> login = List.of(
                    "--redis-user=saver",
                    "--redis-password-file=" + password,
                    "--redis-tls",
                    "--redis-ca-file=" + cluster.tls().orElseThrow().authority(),
                    "--redis-cert-file=" + cluster.tls().orElseThrow().certificate(),
                    "--redis-key-file=" + cluster.tls().orElseThrow().key());
            String backups = temporary.resolve("backups").toString();
            for (int i = 0; i < 2; i++) {
                CommandRun saved = run(login, "backup", "--keep=1", "--to=" + backups);
                assertThat(saved.code()).as(saved.toString()).isZero();
                assertThat(saved.err()).containsPattern("Backups in .*: 1\\.");
                Await.sleepUntilElapsed(System.nanoTime(), Duration.ofSeconds(1));
            }
            node.command("DEL", key(SAVED, 7));
            CommandRun restored = run(login, "restore", backups, "--match=key*{" + HashTags.forSlot(SAVED) + "}");
            assertThat(restored.out())
                    .as(restored.toString())
                    .contains("1 keys restored; " + (KEYS - 1) + " already existed");
            assertHolds(node, SAVED);
        }
        run("users", "remove", "saver");
    }

    private CommandRun run(String... arguments) {
        return run(List.of(), arguments);
    }

    private CommandRun run(List<String> more, String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(more);
        all.add("--coordinator=http://127.0.0.1:" + cluster.httpPort());
        return CommandRun.of(all.toArray(String[]::new));
    }

    private static String other(String shard) {
        return shard.equals("s1") ? "s2" : "s1";
    }

    private static String key(int slot, int number) {
        return "key" + number + "{" + HashTags.forSlot(slot) + "}";
    }

    private static void fill(RedisProbe node, int slot) {
        for (int i = 0; i < KEYS; i++) {
            node.command("SET", key(slot, i), "value " + i);
        }
    }

    private void move(int slot, String to) {
        String move = "{\"kind\":\"move\",\"slots\":\"" + slot + "\",\"shard\":\"" + to + "\"}";
        Rest.Response begun = cluster.rest().post("/v1/operations", move);
        assertThat(begun.status()).as(begun.toString()).isEqualTo(200);
        String operation = "/v1/operations/" + begun.body().path("id").asLong();
        Await.until(
                SystemCluster.SOON,
                () -> cluster.rest().get(operation).toString(),
                () -> cluster.rest().get(operation).path("state").asText().equals("done"));
    }

    private static void assertHolds(RedisProbe node, int slot) {
        for (int i = 0; i < KEYS; i++) {
            assertThat(node.get(key(slot, i))).contains("value " + i);
        }
    }
}
