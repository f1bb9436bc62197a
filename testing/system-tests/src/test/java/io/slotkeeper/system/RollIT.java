package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.History;
import io.slotkeeper.testkit.HistoryChecker;
import io.slotkeeper.testkit.RedisServer;
import io.slotkeeper.testkit.WriteLoad;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;

/** Upgrades servers to Redis 8 and to Valkey with {@code slotkeeper roll} while clients write. */
class RollIT {
    private static final Duration RUN_TIMEOUT = Duration.ofSeconds(90);

    private final List<RedisServer> newServers = new ArrayList<>();
    private final List<String> upgraded = new ArrayList<>();

    @AfterEach
    void stopNewServers() {
        newServers.forEach(RedisServer::close);
    }

    @Test
    void anUpgradeThatFailsHalfwayIsResumedAndLosesNoWrite() {
        Optional<RedisBinary> older = RedisBinary.find(binary -> !binary.isValkey() && binary.major() < 8);
        Optional<RedisBinary> newer = RedisBinary.find(binary -> !binary.isValkey() && binary.major() >= 8);
        assumeTrue(
                older.isPresent() && newer.isPresent(),
                "requires Redis 8 and an older Redis; add their paths to " + RedisBinary.EXTRA_SERVERS_VARIABLE);
        SystemOptions options =
                SystemOptions.of("roll", 2, 1).withBinary(older.get()).inOneJvm();
        try (SystemCluster cluster = SystemCluster.start(options);
                WriteLoad load = cluster.load(2)) {
            List<String> replicas = List.of(
                    cluster.replicas("s1").get(0), cluster.replicas("s2").get(0));
            List<String> primaries = List.of(cluster.primary("s1"), cluster.primary("s2"));
            load.awaitMore(200, SystemCluster.SOON);

            CommandResult failed = roll(cluster, newer.get(), "test {name} != " + primaries.get(1));
            assertThat(failed.code()).as(failed.err()).isEqualTo(1);
            assertThat(failed.err()).contains("exit code 1", "(" + primaries.get(1) + ") has not restarted");
            assertThat(upgraded).containsAll(replicas).doesNotContain(primaries.get(1));

            CommandResult resumed = roll(cluster, newer.get(), "true", "--resume");
            assertThat(resumed.code()).as(resumed.err()).isZero();
            assertThat(upgraded.subList(0, 2)).containsExactlyInAnyOrderElementsOf(replicas);
            assertThat(upgraded.subList(2, upgraded.size())).containsExactlyInAnyOrderElementsOf(primaries);
            assertThat(resumed.json().findValuesAsText("state")).hasSize(4).containsOnly("done");
            JsonNode nodes = cluster.rest().get("/v1/nodes");
            assertThat(nodes.findValuesAsText("serverVersion"))
                    .containsOnly(newer.get().version());
            assertThat(nodes.findValuesAsText("drained")).containsOnly("false");

            load.awaitMore(200, SystemCluster.SOON);
            History history = load.stop();
            HistoryChecker.Report report = cluster.checker().check(history);
            System.out.println(
                    "Roll: " + report + ", errors " + history.errors() + "\n" + failed.err() + resumed.err());
            assertThat(report.clean()).as(report.toString()).isTrue();
        }
    }

    @Test
    void aGroupReturnsFromValkeyToRedisWithAllItsWrites() {
        Optional<RedisBinary> redis = RedisBinary.find(binary -> !binary.isValkey() && binary.major() < 8);
        Optional<RedisBinary> valkey = RedisBinary.find(binary -> binary.isValkey() && binary.major() >= 9);
        assumeTrue(
                redis.isPresent() && valkey.isPresent(),
                "requires Valkey 9 and Redis 7; add their paths to " + RedisBinary.EXTRA_SERVERS_VARIABLE);
        SystemOptions options = SystemOptions.ofGroups("engine", List.of("jobs", "jobs-redis"), 1)
                .withBinary(redis.get())
                .withSecurity(Security.password(Security.PASSWORD))
                .inOneJvm();
        try (SystemCluster cluster = SystemCluster.start(options)) {
            ShardFixture jobs = new ShardFixture(cluster, "jobs");
            ShardFixture back = new ShardFixture(cluster, "jobs-redis");
            String primary = jobs.primary();
            jobs.command(primary, "SADD", "set", "before");

            CommandResult rolled = roll(cluster, valkey.get(), "true", "--group=jobs");
            assertThat(rolled.code()).as(rolled.err()).isZero();
            assertThat(rolled.err()).containsSubsequence("[1/2]", "cannot be undone", "from redis to valkey", "[2/2]");
            jobs.command(jobs.primary(), "SADD", "set", "after");

            long acknowledged = importWhileCounting(cluster, jobs);

            assertThat(back.command(back.primary(), "GET", "counter")).isEqualTo(Long.toString(acknowledged));
            assertThat(back.command(back.primary(), "SMEMBERS", "set").toString())
                    .contains("before", "after");
        }
    }

    /** Returns the last value that the source has acknowledged before the cutover fenced it. */
    private static long importWhileCounting(SystemCluster cluster, ShardFixture source) {
        HostAndPort address = cluster.server(source.primary()).address();
        List<String> arguments = cluster.command(
                "import",
                "redis://" + address,
                "--group=jobs-redis",
                "--source-password-file=" + cluster.agents().passwordFile());
        try (Jedis writer = cluster.jedis(address);
                JavaProcess importing =
                        JavaProcess.slotkeeper(cluster.logs().resolve("import.log"), List.of(), arguments)) {
            AtomicLong last = new AtomicLong(writer.incr("counter"));
            importing.awaitOutput(ImportIT.INITIAL_COPY_DONE, SystemCluster.SOON);
            importing.pressEnter();
            Await.until(SystemCluster.SOON, () -> "the import to end", () -> {
                try {
                    last.set(writer.incr("counter"));
                } catch (JedisDataException fenced) {
                    assertThat(fenced).hasMessageContaining("NOREPLICAS");
                }
                return !importing.isAlive();
            });
            assertThat(importing.awaitExit(SystemCluster.SOON))
                    .as(importing.output())
                    .isZero();
            return last.get();
        }
    }

    /**
     * Runs a roll in its own JVM. The test owns the servers, so the roll's command asks it for each upgrade by creating
     * a file that has the agent's name.
     */
    private CommandResult roll(SystemCluster cluster, RedisBinary newer, String precondition, String... more) {
        Path requests = cluster.scratch();
        String request = "'" + requests + "/upgrade-{name}'";
        List<String> arguments = new ArrayList<>(List.of(
                "roll",
                "--exec=" + precondition + " && touch " + request,
                "--state-file=" + requests.resolve("roll.json"),
                "--output=json"));
        arguments.addAll(List.of(more));
        CompletableFuture<CommandResult> run = CompletableFuture.supplyAsync(() -> CommandResult.run(
                cluster.logs().resolve("roll"), cluster.rest().base(), arguments.toArray(String[]::new)));
        Await.until(RUN_TIMEOUT, () -> "the roll to exit after upgrading " + upgraded, () -> {
            upgradeRequested(cluster, newer);
            return run.isDone();
        });
        return run.join();
    }

    private void upgradeRequested(SystemCluster cluster, RedisBinary newer) throws IOException {
        for (String agent : cluster.agents().names()) {
            if (Files.deleteIfExists(cluster.scratch().resolve("upgrade-" + agent))) {
                RedisServer old = cluster.server(agent);
                old.stop();
                newServers.add(new RedisServer(newer, old.options()).start());
                upgraded.add(agent);
            }
        }
    }
}
