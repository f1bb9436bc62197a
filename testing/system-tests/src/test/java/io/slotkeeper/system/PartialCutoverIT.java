package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.local.HashTags;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.util.SafeEncoder;

/**
 * Tests a half-finished cutover: the source has given up a slot, and the target has not taken it. A signal cannot hit
 * the moment between their two {@code EXEC} commands, so an ACL denies {@code EXEC} on the target, and every other way
 * to take the slot.
 */
@ExtendWith(PrintLogs.class)
class PartialCutoverIT implements PrintLogs.Source {
    private static final int SLOT = 700;
    private static final List<String> MOVING = keysOf(SLOT);
    private static final List<String> STAYING = keysOf(16_000);
    private static final String KEY = "{" + HashTags.forSlot(SLOT) + "}";

    private SystemCluster cluster;

    /** The fault that hits the target during the half-finished cutover. */
    enum TargetFault {
        RESTARTS_FROM_A_DUMP,
        RESTARTS_EMPTY_BESIDE_A_REPLICAS_DUMP,
        DIES_WITH_THE_SOURCE
    }

    private void start(RedisBinary server, int replicas, String... flags) {
        cluster = SystemCluster.start(SystemOptions.of("partial-cutover", 2, replicas)
                .withBinary(server)
                .withCoordinatorFlags(flags)
                .inOneJvm());
        fill(cluster.primary("s1"), MOVING, replicas);
        fill(cluster.primary("s2"), STAYING, replicas);
    }

    @AfterEach
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Override
    public SystemCluster cluster() {
        return cluster;
    }

    @ParameterizedTest
    @EnumSource
    void theMigrationCompletesWithAllKeys(TargetFault fault) {
        RedisBinary binary = RedisBinary.find();
        assumeTrue(binary.major() >= 7 && !binary.isValkey(), "needs Redis 7 or later, to deny a subcommand");
        start(binary, 1);
        String source = cluster.primary("s1");
        String target = cluster.primary("s2");
        String replica = cluster.replicas("s2").get(0);
        String operation = cutOverSourceOnly(source, target);

        switch (fault) {
            case DIES_WITH_THE_SOURCE -> kill(source, target);
            case RESTARTS_FROM_A_DUMP -> restartWithRdbOf(target, replica);
            case RESTARTS_EMPTY_BESIDE_A_REPLICAS_DUMP -> restartWithRdbOf(replica, target);
        }
        writeAsSoonAsPossible(target, replica);

        assertCompletesWithAllKeys(operation);
    }

    /**
     * A Redis 8.4 replica remembers the last slots that its primary gave up in an atomic migration. On a takeover the
     * replica deletes their keys, unless it owns the slots.
     */
    @ParameterizedTest(name = "the source has given it away: {0}")
    @ValueSource(booleans = {true, false})
    void aSlotComesBackWithAllKeysToAShardThatGaveItAwayAtomically(boolean given) {
        Optional<RedisBinary> server = RedisBinary.find(binary -> binary.hasAtomicMigration() && !binary.isValkey());
        assumeTrue(
                server.isPresent(),
                "requires Redis 8.4 or later; add its path to " + RedisBinary.EXTRA_SERVERS_VARIABLE);
        start(server.orElseThrow(), 1, "--foreign-change=adopt");
        migrateAtomicallyTo("s2");
        migrateAtomicallyTo("s1");
        String source = cluster.primary("s1");
        String target = cluster.primary("s2");
        String replica = cluster.replicas("s2").get(0);
        String operation = given ? cutOverSourceOnly(source, target) : handOverWithoutCutover(source, target);

        kill(target);

        Await.until(
                SystemCluster.SOON,
                () -> "the failover",
                () -> cluster.primary("s2").equals(replica));
        try (RedisProbe from = cluster.probe(source)) {
            from.command("ACL", "SETUSER", Security.AGENT_USER, "+@all");
        }
        writeAsSoonAsPossible(replica);
        assertCompletesWithAllKeys(operation);
    }

    private void migrateAtomicallyTo(String shard) {
        try (RedisProbe target = cluster.probe(cluster.primary(shard))) {
            target.command("CLUSTER", "MIGRATION", "IMPORT", Integer.toString(SLOT), Integer.toString(SLOT));
        }
        Await.until(SystemCluster.SOON, () -> "the slot map to follow", () -> cluster.owns(shard, SLOT));
        cluster.awaitHealthy();
    }

    /**
     * Uses Redis 8 if available, because that server exits when it loses slots by gossip while its writes are paused.
     */
    @Test
    void aSourceWithoutReplicasSurvivesASlowReadThatOutlastsItsPause() {
        RedisBinary server = RedisBinary.find(binary -> binary.hasAtomicMigration() && !binary.isValkey())
                .orElseGet(RedisBinary::find);
        assumeTrue(server.major() >= 7 && !server.isValkey(), "needs Redis 7 or later, to deny a subcommand");
        start(server, 0);
        String source = cluster.primary("s1");
        fill(source, keysOf(0), 0);
        try (RedisProbe to = cluster.probe(cluster.primary("s2"));
                Jedis reader = new Jedis(
                        cluster.server(source).address(),
                        cluster.login().jedisConfig().timeoutMillis(60_000).build())) {
            String operation = startMigration(to);
            to.command("ACL", "SETUSER", Security.AGENT_USER, "-cluster|bumpepoch", "-cluster|setslot");
            assumeFalse(cluster.owns("s2", SLOT), "the machine was too slow to deny the cutover in time");
            Await.until(SystemCluster.SOON, () -> "the handover", () -> cluster.owns("s2", SLOT));

            Future<?> slow = CompletableFuture.runAsync(
                    () -> reader.sendCommand(() -> SafeEncoder.encode("DEBUG"), "SLEEP", "5"));
            Await.until(
                    SystemCluster.SOON,
                    () -> "a busy source",
                    () -> !cluster.rest()
                            .get("/v1/nodes/" + source)
                            .path("process")
                            .asText()
                            .equals("up"));
            to.command("ACL", "SETUSER", Security.AGENT_USER, "+@all");

            assertThat(slow).succeedsWithin(SystemCluster.SOON);
            assertCompletesWithAllKeys(operation);
            assertThat(reader.mget(keysOf(0).toArray(String[]::new))).isEqualTo(keysOf(0));
            fill(source, keysOf(1), 0);
        }
    }

    /** A denied command pauses the operation, although its slots finish moving. The operator resumes it after granting the command. */
    private boolean resumeAndCheckDone(String operation) {
        JsonNode now = cluster.rest().get(operation);
        if (now.path("state").asText().equals("paused")
                && now.path("code").asText().endsWith("_REFUSES")) {
            assertThat(cluster.cli("operations", now.path("id").asText(), "--resume")
                            .code())
                    .isZero();
        }
        return now.path("state").asText().equals("done");
    }

    private void assertCompletesWithAllKeys(String operation) {
        Await.until(
                SystemCluster.SOON,
                () -> cluster.rest().get(operation).toString(),
                () -> resumeAndCheckDone(operation));
        try (RedisProbe owner = cluster.probe(cluster.primary("s2"))) {
            assertThat(owner.get(MOVING)).isEqualTo(MOVING);
            assertThat(owner.get(STAYING)).isEqualTo(STAYING);
        }
    }

    private static List<String> keysOf(int slot) {
        return IntStream.range(0, 90)
                .mapToObj(i -> i + "{" + HashTags.forSlot(slot) + "}")
                .toList();
    }

    /** Writes the keys, each with its name as the value. */
    private void fill(String agent, List<String> keys, long replicas) {
        try (RedisProbe node = cluster.probe(agent)) {
            Stream<String> pairs = keys.stream().flatMap(key -> Stream.of(key, key));
            String[] arguments = Stream.concat(Stream.of("MSET"), pairs).toArray(String[]::new);
            // On a busy machine the lease can be renewed late.
            Awaitility.await()
                    .atMost(SystemCluster.SOON)
                    .ignoreExceptionsMatching(refusal -> refusal.getMessage().contains("NOREPLICAS"))
                    .until(() -> node.command(arguments).equals("OK"));
            Await.until(
                    SystemCluster.SOON,
                    () -> "the replica of " + agent,
                    () -> node.command("WAIT", Long.toString(replicas), "500").equals(replicas));
        }
    }

    private void kill(String... agents) {
        Stream.of(agents).forEach(agent -> cluster.server(agent).kill9());
    }

    private void restartWithRdbOf(String saved, String other) {
        try (RedisProbe node = cluster.probe(saved)) {
            node.save();
        }
        // Freeze the node first; otherwise the node that is killed last would be promoted.
        cluster.server(saved).sigstop();
        kill(other, saved);
        cluster.server(other).restart();
        cluster.server(saved).restart();
    }

    /**
     * Writes a key to the slot as early as possible. An owner without any key in the slot would get all keys from the
     * source anyway.
     */
    private void writeAsSoonAsPossible(String... agents) {
        Awaitility.await()
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(1))
                .atMost(SystemCluster.SOON)
                .until(() -> Stream.of(agents).anyMatch(this::tryWrite));
    }

    private boolean tryWrite(String agent) {
        try (RedisProbe node = cluster.probe(agent)) {
            return node.command("SET", KEY, "new").equals("OK");
        } catch (JedisException refused) {
            return false;
        }
    }

    /** Starts a migration, and returns the operation's path once source and target redirect clients to each other. */
    private String cutOverSourceOnly(String source, String target) {
        try (RedisProbe from = cluster.probe(source);
                RedisProbe to = cluster.probe(target)) {
            String operation = startMigration(to);
            denyCutover(to);
            assumeFalse(cluster.owns("s2", SLOT), "the machine was too slow to deny the cutover in time");
            Await.asserted(
                    SystemCluster.SOON,
                    () -> assertThatThrownBy(() -> from.command("GET", KEY)).hasMessageContaining("MOVED"));
            assertThatThrownBy(() -> to.command("GET", KEY)).hasMessageContaining("MOVED");
            return operation;
        }
    }

    /**
     * Starts a migration, and returns the operation's path once the owner has changed in the Raft log but on neither
     * node.
     */
    private String handOverWithoutCutover(String source, String target) {
        try (RedisProbe from = cluster.probe(source);
                RedisProbe to = cluster.probe(target)) {
            String operation = startMigration(to);
            Stream.of(from, to).forEach(PartialCutoverIT::denyCutover);
            assumeFalse(cluster.owns("s2", SLOT), "the machine was too slow to deny the cutover in time");
            Await.until(SystemCluster.SOON, () -> "the handover", () -> cluster.owns("s2", SLOT));
            return operation;
        }
    }

    /** Starts a migration, and returns the operation's path once the first keys have reached the target. */
    private String startMigration(RedisProbe target) {
        Rest.Response begun = cluster.rest()
                .post(
                        "/v1/operations",
                        "{\"kind\":\"move\",\"slots\":\"" + SLOT + "\",\"shard\":\"s2\",\"keysPerSecond\":30}");
        Await.until(
                SystemCluster.SOON,
                () -> "the first copies of " + begun,
                () -> !target.command("CLUSTER", "COUNTKEYSINSLOT", Integer.toString(SLOT))
                        .equals(0L));
        return "/v1/operations/" + begun.body().path("id").asLong();
    }

    private static void denyCutover(RedisProbe node) {
        node.command("ACL", "SETUSER", Security.AGENT_USER, "-exec", "-cluster|setslot");
    }
}
