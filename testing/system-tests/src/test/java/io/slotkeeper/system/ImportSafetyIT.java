package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.transfer.importer.ImportMarker;
import io.slotkeeper.transfer.importer.ImportPlan;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ListDirection;
import redis.clients.jedis.exceptions.JedisException;

/** An import neither loses the data that it has copied nor blocks its source, and it reports success only if the cluster is complete. */
class ImportSafetyIT extends ImportFixture {
    private static final ImportPlan VERIFIED = new ImportPlan(false, false, true, false);
    private static final String LARGE = "x".repeat(100_000);

    ImportSafetyIT() {
        super("import-safety", binary -> true);
    }

    private String address() {
        return "redis://" + server.address();
    }

    private RunningImport follow(ImportPlan plan) throws IOException {
        return new RunningImport(cluster, address(), plan, temporary);
    }

    /** Waits until all earlier writes to the source have been applied. */
    private void awaitApplied() {
        String value = Long.toString(source.incr("barrier"));
        Await.until(SystemCluster.SOON, () -> "the barrier", () -> value.equals(target.get("barrier")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"+psync", "-psync"})
    void aSourceThatRestartsFromAnOldRdbStopsTheImport(String aclRule) throws IOException {
        source.aclSetUser("default", aclRule);
        try (RunningImport running = follow(ImportPlan.FRESH)) {
            atSource("SET saved v");
            saveSource();
            atSource("SET saved newer", "SET unsaved v");
            awaitApplied();
            server.kill9();
            server.restart().awaitAnswering(SystemCluster.SOON);

            assertThat(running.awaitEnd()).contains("Failed: The import has stopped", "--resume --accept-data-loss");
        }
        assertThat(cluster.cli("import", address(), "--resume", "--cut-over").err())
                .contains("The import has stopped");
        assertThat(List.of("saved", "unsaved")).map(key -> target.get(key)).containsExactly("newer", "v");

        succeed("import", address(), "--resume", "--accept-data-loss", "--cut-over");
        assertThat(target.keys("*")).containsExactly("saved");
    }

    @Test
    void largeKeysAreNeverDumpedWhileTheirCommandsCanBeReplayed() throws IOException {
        assumeTrue(server.binary().major() >= 7, "older servers replicate relative TTLs and name no written keys");
        source.configSet("rdbcompression", "no");
        atSource("ZADD board 1 " + LARGE, "EXPIRE board 1000", "HSET hash filling " + LARGE, "SADD set m " + LARGE);
        atSource("RPUSH queue " + LARGE + " a b c d", "RPUSH done " + LARGE);
        try (RunningImport running = follow(VERIFIED)) {
            source.configSet("slowlog-log-slower-than", "0");
            source.configSet("slowlog-max-len", "10000");
            atSource("ZINCRBY board 1.5 player", "EXPIRE board 2000", "HINCRBYFLOAT hash balance 0.25");
            atSource(
                    "RPOPLPUSH queue done",
                    "RPOPLPUSH queue working",
                    "SMOVE set small m",
                    "SINTERSTORE common small set");
            source.lmove("done", "done", ListDirection.LEFT, ListDirection.RIGHT);
            awaitApplied();

            assertThat(target.lrange("done", 0, -1)).containsExactly(LARGE, "d");
            assertThat(target.ttl("board")).isGreaterThan(1000);
            assertThat(source.slowlogGet(10_000))
                    .map(entry -> String.join(" ", entry.getArgs()))
                    .contains("DUMP working")
                    .doesNotContain("DUMP board", "DUMP hash", "DUMP set", "DUMP queue", "DUMP done");
            assertThat(running.cutOver()).contains("no difference found", "Succeeded");
        }
    }

    @Test
    void aSourceAboveItsMaxmemoryIsImported() throws IOException {
        source.configSet("rdbcompression", "no");
        atSource("RPUSH jobs a b " + LARGE, "CONFIG SET maxmemory 1");
        try (RunningImport running = follow(ImportPlan.FRESH)) {
            atSource("LPOP jobs", "RENAME jobs renamed", "LPOP renamed");
            assertThat(running.cutOver()).contains("Succeeded");
        }
        assertThat(target.lrange("renamed", 0, -1)).containsExactly(LARGE);
    }

    @Test
    void aLargeKeyThatExpiredEarlyInTheClusterIsReadAgain() throws IOException {
        source.configSet("rdbcompression", "no");
        atSource("RPUSH list " + LARGE, "EXPIRE list 1000");
        try (RunningImport running = follow(ImportPlan.FRESH)) {
            target.del("list");
            atSource("RPUSH list late", "EXPIRE list 2000");
            assertThat(running.cutOver()).contains("Succeeded");
        }
        assertThat(target.lrange("list", 0, -1)).containsExactly(LARGE, "late");
    }

    @Test
    void verificationListsDifferencesAndPreventsTheCutOver() throws IOException {
        String[] members = IntStream.range(0, 3000).mapToObj(i -> "member" + i).toArray(String[]::new);
        source.sadd("same-set", members);
        source.sadd("set", members);
        source.rpush("list", members);
        atSource("SET missing v", "SET ttl v", "SET type v", "HSET hash f v", "ZADD zset 0.1 m", "XADD stream 1-1 f v");
        atSource("XADD same-stream 1-1 f v", "XGROUP CREATE stream group 0", "ZADD same-zset 0.1 a inf b");
        try (RunningImport running = follow(VERIFIED)) {
            target.del("missing");
            target.del("type");
            target.hset("type", Map.of("f", "v"));
            target.expire("ttl", 1000);
            target.set("surplus", "v");
            target.hset("hash", "f", "other");
            target.zadd("zset", 0.2, "m");
            target.lset("list", 2999, "other");
            target.srem("set", "member7");
            target.sadd("set", "other");
            target.xgroupDestroy("stream", "group");
            // The same content in another encoding.
            target.zadd("same-zset", 1, LARGE);
            target.zrem("same-zset", LARGE);

            assertThat(running.cutOver())
                    .contains(
                            "Failed: The cutover was not performed: 9 keys differ", "'missing': missing in the cluster")
                    .contains("'surplus': not in the source", "'ttl': the TTL differs", "'type': the type differs")
                    .doesNotContain("'same-");
        }
        assertThat(source.set("still", "writable")).isEqualTo("OK");

        succeed("import", address(), "--resume", "--verify", "--cut-over");
        succeed("import", address(), "--verify");
        target.set("still", "changed");
        assertThat(cluster.cli("import", address(), "--verify").err()).contains("'still': the content differs");
    }

    @Test
    void keysThatKeepChangingAreNoDifferences() throws IOException, InterruptedException {
        Thread writer = new Thread(() -> {
            try (Jedis redis = new Jedis(server.address())) {
                while (true) {
                    redis.incr("counter");
                    redis.set("lock", "v");
                    redis.del("lock");
                }
            } catch (JedisException e) {
                // The cutover fences the source, which stops this writer.
                return;
            }
        });
        writer.start();
        try (RunningImport running = follow(VERIFIED)) {
            assertThat(running.cutOver()).contains("no difference found", "Succeeded");
        }
        writer.join();
        assertThat(target.get("counter")).isEqualTo(source.get("counter"));
    }

    @Test
    void keysThatWereDeletedFromTheClusterAreCopiedAgain() throws IOException {
        atSource("SET key v");
        try (RunningImport running = follow(ImportPlan.FRESH)) {
            Await.asserted(
                    SystemCluster.SOON,
                    () -> assertThat(cluster.cli("status", "-ojson").out())
                            .contains("IMPORT_RUNNING", "An import from " + address()));
            target.del("key");
            assertThat(running.cutOver()).contains("Copying all keys again", "Succeeded");
        }
        assertThat(target.keys("*")).containsExactly("key");
    }

    @Test
    void aPatternLimitsWhatIsCopiedAndWhatIsDeleted() {
        atSource("SET app:1 v", "SET other v");
        target.set(ImportMarker.NAME, "{\"source\":\"%s\",\"match\":\"app:*\",\"positions\":[]}".formatted(address()));
        target.set("app:deleted", "v");
        target.set("own", "v");

        assertThat(cluster.cli("import", address(), "--resume", "--cut-over").err())
                .contains("ran with --match 'app:*'");
        succeed("import", address(), "--resume", "--match=app:*", "--verify", "--cut-over");
        assertThat(target.keys("*")).containsExactlyInAnyOrder("app:1", "own");
    }

    @Test
    void aSourceThatCannotBeFencedIsRefusedBeforeTheCopy() {
        atSource("SET key v", "ACL SETUSER default -config");

        assertThat(cluster.cli("import", address(), "--cut-over").err())
                .contains("Nothing was imported", "--writers-stopped");
        assertThat(target.dbSize()).isZero();
        assertThat(cluster.cli("import", address(), "--cut-over", "--writers-stopped")
                        .out())
                .contains("was not fenced");
    }
}
