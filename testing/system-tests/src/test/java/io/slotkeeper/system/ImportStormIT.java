package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.local.FreePorts;
import io.slotkeeper.local.HashTags;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisServer;
import io.slotkeeper.testkit.RedisServerOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Imports a server under write load while slots migrate and hosts of the cluster fail. After the cutover, source and
 * cluster must hold the same data.
 */
class ImportStormIT {
    private static final List<Integer> SLOTS = MigrationIT.slots();
    private static final int KEYS_OF_A_KIND = 2000;
    private static final int LARGE_LISTS = 12;

    /** Commands on a value of this size are replayed instead of copying the key, and must not run twice. */
    private static final String LARGE = "x".repeat(100_000);

    @Test
    void theClusterMatchesTheSourceAfterTheCutover() throws IOException {
        try (Storm storm = new Storm("import-storm", SLOTS);
                RedisServer source = source(storm.cluster().scratch().resolve("source"))) {
            storm.runRounds(round -> runRound(storm, round, source.address()));
        }
    }

    private static RedisServer source(Path directory) {
        RedisServerOptions options = RedisServerOptions.in(directory, FreePorts.reserve())
                .withSyncGuard(false)
                .withLine("cluster-enabled no")
                .withLine("repl-diskless-sync-delay 0");
        return new RedisServer(RedisBinary.find(), options).start().awaitAnswering(SystemCluster.SOON);
    }

    private static void runRound(Storm storm, int round, HostAndPort source) {
        SystemCluster cluster = storm.cluster();
        storm.empty();
        CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> writeUntilRefused(source));
        try (JavaProcess importing = importOf(cluster, source, round)) {
            importing.awaitOutput(round % 2 == 0 ? ImportIT.INITIAL_COPY_DONE : "Press Enter", SystemCluster.START);
            // A node without free memory aborts an import.
            storm.injectDuringMigration(round, "SHORTAGE_OF_MEMORY");
            importing.pressEnter();
            cluster.heal();
            assertThat(importing.awaitExit(SystemCluster.START))
                    .as(importing.output())
                    .isZero();
        }
        writer.join();
        storm.awaitOperations();
        assertSame(cluster, source);
    }

    private static JavaProcess importOf(SystemCluster cluster, HostAndPort source, int round) {
        return JavaProcess.slotkeeper(
                cluster.logs().resolve("import" + round + ".txt"),
                List.of(),
                cluster.command("import", "redis://" + source));
    }

    private static String key(String kind, int number) {
        return kind + number + "{" + HashTags.forSlot(SLOTS.get(number * 31 % SLOTS.size())) + "}";
    }

    private static void writeUntilRefused(HostAndPort source) {
        Random random = StormSeed.random("writes to the source");
        try (Jedis redis = new Jedis(source.getHost(), source.getPort(), 10_000)) {
            redis.configSet("min-replicas-to-write", "0");
            for (int i = 0; i < LARGE_LISTS; i++) {
                redis.del(key("large", i));
                redis.rpush(key("large", i), LARGE);
            }
            for (long i = 0; ; i++) {
                redis.set(key("text", random.nextInt(KEYS_OF_A_KIND)), "v" + i);
                redis.del(key("text", random.nextInt(KEYS_OF_A_KIND)));
                redis.incr(key("counter", random.nextInt(KEYS_OF_A_KIND)));
                redis.rpush(key("large", random.nextInt(LARGE_LISTS)), "v" + i);
                FaultInjector.sleep(1);
            }
        } catch (JedisDataException e) {
            assertThat(e).hasMessageStartingWith("NOREPLICAS");
        }
    }

    private static void assertSame(SystemCluster cluster, HostAndPort source) {
        Await.asserted(SystemCluster.SOON, () -> {
            try (Jedis before = new Jedis(source);
                    RedisClusterClient after = cluster.clusterClient()) {
                Stream<String> strings = Stream.concat(keys("text", KEYS_OF_A_KIND), keys("counter", KEYS_OF_A_KIND))
                        .filter(key -> !Objects.equals(before.get(key), after.get(key)))
                        .map(key -> key + " is " + after.get(key) + ", not " + before.get(key));
                Stream<String> lists = keys("large", LARGE_LISTS)
                        .filter(key -> !before.lrange(key, 0, -1).equals(after.lrange(key, 0, -1)))
                        .map(key -> key + " has " + after.llen(key) + " of " + before.llen(key) + " elements");
                assertThat(Stream.concat(lists, strings)).isEmpty();
                assertThat(after.exists("slotkeeper:import"))
                        .as("the import marker")
                        .isFalse();
            }
        });
    }

    private static Stream<String> keys(String kind, int count) {
        return IntStream.range(0, count).mapToObj(i -> key(kind, i));
    }
}
