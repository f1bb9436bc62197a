package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.assertj.core.api.ListAssert;
import org.junit.jupiter.api.Test;

/**
 * Restores backups (format 1) that release 0.2.0 (commit 3d2ad089) wrote. Never change or regenerate the files: a failure
 * here means that users cannot restore their existing backups.
 *
 * <p>Each backup was made with {@code slotkeeper backup --to DIRECTORY} of that commit from a cluster with two shards. The
 * keys were written with redis-cli; the user and the setting were declared with {@code users set} and {@code settings set}.
 * The key {@code expired} had a TTL of 45 seconds at that time.
 *
 * <ul>
 *   <li>{@code backup-redis-6.2} comes from the primaries of a cluster of the embedded Redis 6.2.11.
 *   <li>{@code backup-redis-7.0} comes from the replicas of a Redis 7.0.15 cluster, after {@code functions set} and a move
 *       of slots 0-99.
 * </ul>
 */
class GoldenBackupIT {
    private static final Path GOLDEN =
            Path.of("../../cli/src/test/resources/golden/0.2.0").toAbsolutePath();
    private static final long EXPIRY_MILLIS =
            Instant.parse("2100-01-01T00:00:00Z").toEpochMilli();
    private static final Instant EXPIRED_BY = Instant.parse("2027-01-01T21:46:00Z");
    private static final Set<String> EXPIRING = Set.of("expires-2100", "hash");
    private static final List<String> KEYS = List.of(
            "string",
            "integer",
            "compressed",
            "expires-2100",
            "list",
            "set",
            "intset",
            "hash",
            "zset",
            "stream",
            "hyperloglog",
            "bitmap");

    @Test
    void restoresABackupOfRedis62() {
        try (SystemCluster cluster = start("golden62");
                RedisProbe redis = cluster.probe(cluster.primary("s1"))) {
            restoreAndVerify(cluster, redis, "backup-redis-6.2");
        }
    }

    /**
     * Release 0.2.0 wrote the line breaks of a declared library as {@code ?} into the manifest. The library is intact in the
     * RDB files, and is declared from there.
     */
    @Test
    void restoresABackupOfRedis70WithFunctions() {
        assumeTrue(RedisBinary.find().hasFunctions(), "requires Redis 7.0 or newer");
        try (SystemCluster cluster = start("golden70");
                RedisProbe redis = cluster.probe(cluster.primary("s1"))) {
            restoreAndVerify(cluster, redis, "backup-redis-7.0");
            assertThat(redis.command("FCALL", "answer", "0")).isEqualTo(42L);
            assertThat(cluster.rest()
                            .get("/v1/declared")
                            .at("/functions/0/code")
                            .asText())
                    .startsWith("#!lua name=golden\n");
        }
    }

    /** The target has a single shard, so one node receives the keys of both RDB files. */
    private static SystemCluster start(String name) {
        return SystemCluster.start(SystemOptions.of(name, 1, 0).inOneJvm());
    }

    private static void restoreAndVerify(SystemCluster cluster, RedisProbe redis, String backup) {
        CommandResult result = cluster.cli("restore", GOLDEN.resolve(backup).toString());

        assertThat(result.code()).as(result.toString()).isZero();
        if (Instant.now().isBefore(EXPIRED_BY)) {
            // On a machine whose clock is behind the backup, the key is rightly restored.
            redis.command("DEL", "expired");
        }
        assertThatReply(redis, "KEYS *").containsExactlyInAnyOrderElementsOf(KEYS);
        assertValues(redis);
        assertStream(redis);
        assertExpiry(redis);
        assertDeclarations(cluster, redis);
    }

    private static void assertValues(RedisProbe redis) {
        assertThat(redis.get("string")).hasValue("hello");
        assertThat(redis.get("integer")).hasValue("12345");
        assertThat(redis.get("compressed")).hasValue("ab".repeat(100));
        assertThat(redis.get("expires-2100")).hasValue("later");
        assertThatReply(redis, "LRANGE list 0 -1").containsExactly("a", "b", "3");
        assertThatReply(redis, "SMEMBERS set").containsExactlyInAnyOrder("x", "y", "z");
        assertThatReply(redis, "SMEMBERS intset").containsExactlyInAnyOrder("1", "2", "3");
        assertThatReply(redis, "HGETALL hash").containsExactly("name", "Ada", "born", "1815");
        assertThatReply(redis, "ZRANGE zset 0 -1 WITHSCORES").containsExactly("low", "1.5", "high", "20");
        assertThat(redis.command("PFCOUNT", "hyperloglog")).isEqualTo(3L);
        assertThat(redis.command("STRLEN", "bitmap")).isEqualTo(2L);
        assertThatReply(redis, "BITFIELD bitmap GET u16 0").containsExactly(0x8001L);
    }

    private static void assertStream(RedisProbe redis) {
        assertThatReply(redis, "XRANGE stream - +")
                .containsExactly(List.of("1-1", List.of("event", "created")), List.of("2-1", List.of("event", "paid")));
        assertThatReply(redis, "XPENDING stream workers")
                .containsExactly(1L, "1-1", "1-1", List.of(List.of("w1", "1")));
    }

    private static void assertExpiry(RedisProbe redis) {
        for (String key : KEYS) {
            // Redis 6.2 has no PEXPIRETIME.
            long before = System.currentTimeMillis();
            long ttl = (Long) redis.command("PTTL", key);
            long after = System.currentTimeMillis();
            if (EXPIRING.contains(key)) {
                assertThat(EXPIRY_MILLIS - ttl).as(key).isBetween(before, after);
            } else {
                assertThat(ttl).as(key).isEqualTo(-1);
            }
        }
    }

    private static void assertDeclarations(SystemCluster cluster, RedisProbe redis) {
        JsonNode declared = cluster.rest().get("/v1/declared");
        assertThat(declared.path("users"))
                .extracting(user -> user.path("name").asText())
                .containsExactly("app");
        assertThat(declared.path("settings"))
                .extracting(
                        setting -> setting.path("name").asText(),
                        setting -> setting.path("value").asText())
                .containsExactly(tuple("slowlog-max-len", "77"));
        assertThat(redis.config("slowlog-max-len")).isEqualTo("77");
        assertThatReply(redis, "ACL LIST")
                .map(Object::toString)
                .filteredOn(line -> line.startsWith("user app "))
                .singleElement()
                .satisfies(line -> assertThat(line.split(" ")).contains("on", "~app:*", "-@all", "+get", "+set"));
        assertThat(redis.command("AUTH", "app", "golden-test-password")).isEqualTo("OK");
        // Later commands of the test need the rights of the default user again.
        redis.close();
    }

    private static ListAssert<Object> assertThatReply(RedisProbe redis, String command) {
        return assertThat(redis.command(command.split(" "))).as(command).asInstanceOf(InstanceOfAssertFactories.LIST);
    }
}
