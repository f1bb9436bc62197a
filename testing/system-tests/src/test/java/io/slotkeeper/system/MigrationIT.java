package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.local.HashTags;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.check.CheckingClient;
import io.slotkeeper.testkit.check.SlotData;
import io.slotkeeper.testkit.check.StrayKeys;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Migrates slots while a client reads and writes their keys, and while processes are killed. */
@OnSharedCluster
class MigrationIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(40);
    /**
     * The pause between requests for clients that run while JVMs restart. In a migration without faults, clients do not
     * pause.
     */
    private static final Duration PACE = Duration.ofNanos(500_000);

    private static final int SLOTS = 300;
    private static final int KEYS_PER_SLOT = 5;
    private static final int FIRST = 100;
    private static final int KEYS_PER_SECOND = 500;
    private static final int DURATION_MILLIS = SLOTS * KEYS_PER_SLOT * 1000 / KEYS_PER_SECOND;

    /** The process that is killed during the migration. */
    enum Victim {
        SOURCE,
        TARGET,
        SOURCE_AGENT,
        TARGET_AGENT,
        LEADER;

        void kill(SystemCluster cluster, Pair pair) {
            switch (this) {
                case SOURCE -> cluster.server(cluster.primary(pair.from())).kill9();
                case TARGET -> cluster.server(cluster.primary(pair.to())).kill9();
                case SOURCE_AGENT -> cluster.agent(cluster.primary(pair.from())).kill9();
                case TARGET_AGENT -> cluster.agent(cluster.primary(pair.to())).kill9();
                case LEADER -> cluster.coordinator().kill9();
            }
        }
    }

    /** The source and target shards of a migration. */
    record Pair(String from, String to) {}

    static List<Integer> slots() {
        return IntStream.range(FIRST, FIRST + SLOTS).boxed().toList();
    }

    private static String range() {
        return FIRST + "-" + (FIRST + SLOTS - 1);
    }

    /** Returns the current owner of the slots, and another shard as the target. */
    static Pair pair(SystemCluster cluster) {
        for (String shard : cluster.shards()) {
            if (cluster.owns(shard, FIRST)) {
                return new Pair(shard, shard.equals("s1") ? "s2" : "s1");
            }
        }
        throw new AssertionError("no shard owns slot " + FIRST);
    }

    @Test
    void everyKeyMovesWithTypeValueAndExpiry(SystemCluster cluster) {
        Pair pair = pair(cluster);
        try (SlotData data = cluster.slotData().fill("m", slots(), KEYS_PER_SLOT, 1);
                FrameRecorder frames = cluster.stream();
                CheckingClient client =
                        new CheckingClient(cluster.addresses(), cluster.login()).start(2, slots(), 300, 11)) {
            Await.until(SystemCluster.SOON, client::toString, () -> client.answers() > 200);
            CommandResult there = cluster.cli("move", "--slots", range(), "--to", pair.to());
            assertThat(there.code()).as(there.toString()).isZero();
            assertThat(cluster.owns(pair.to(), FIRST)).isTrue();
            assertThat(data.differences()).isEmpty();
            assertNoOpenSlots(cluster);
            CommandResult back = cluster.cli("move", "--slots", range(), "--to", pair.from(), "-o", "json");
            assertThat(back.code()).as(back.toString()).isZero();
            assertThat(back.json().path("state").asText()).isEqualTo("done");
            client.stop();
            assertThat(client.wrong()).as(client.toString()).isEmpty();
            assertThat(client.unexpected()).as(client.toString()).isEmpty();
            assertThat(client.failures()).as(client.toString()).isZero();
            assertThat(data.differences()).isEmpty();
            frames.assertGapFree();
        }
        assertNoOpenSlots(cluster);
        ClusterChecks.assertServes(cluster, 3, 1);
    }

    /** Returns every victim once, or {@code -Dslotkeeper.migration.rounds} times. Each run kills at a random moment. */
    static Stream<Victim> deaths() {
        return IntStream.range(0, Integer.getInteger("slotkeeper.migration.rounds", 1))
                .boxed()
                .flatMap(round -> Arrays.stream(Victim.values()));
    }

    @ParameterizedTest
    @MethodSource("deaths")
    void theMigrationContinuesAfterAProcessIsKilled(Victim victim, SystemCluster cluster) {
        long seed = System.nanoTime();
        System.out.println("seed " + seed);
        Pair pair = pair(cluster);
        empty(cluster, pair.from());
        try (SlotData data = cluster.slotData().fill("k", slots(), KEYS_PER_SLOT, seed);
                CheckingClient client =
                        new CheckingClient(cluster.addresses(), cluster.login(), PACE).start(2, slots(), 300, seed)) {
            Await.until(SystemCluster.SOON, client::toString, () -> client.answers() > 200);
            long id = move(cluster, pair.to(), KEYS_PER_SECOND);
            int millis = new Random(seed).nextInt(DURATION_MILLIS * 2 / 3);
            long moment = System.nanoTime() + millis * 1_000_000L;
            Await.until(
                    TIMEOUT,
                    () -> operation(cluster, id).toString(),
                    () -> System.nanoTime() - moment >= 0 || !isRunning(cluster, id));
            assertThat(isRunning(cluster, id))
                    .as("the migration is still running at the time of the kill")
                    .isTrue();
            victim.kill(cluster, pair);
            if (victim == Victim.LEADER) {
                cluster.restartCoordinator();
                cluster.awaitCoordinator();
            } else if (victim == Victim.SOURCE_AGENT || victim == Victim.TARGET_AGENT) {
                cluster.heal();
            } else if (victim == Victim.TARGET && RedisBinary.find().isValkey()) {
                // The migration waits for the killed target to return. See ValkeyIT.
                cluster.heal();
            }
            awaitDone(cluster, id);
            cluster.heal();
            client.stop();
            System.out.println(victim + " after " + millis + " ms: " + client);
            assertThat(client.wrong()).as(client.toString()).isEmpty();
            assertThat(client.unexpected()).as(client.toString()).isEmpty();
            assertThat(data.differences()).isEmpty();
            assertThat(cluster.owns(pair.to(), FIRST)).isTrue();
            assertThat(StrayKeys.count(cluster.addresses(), cluster.login())).isZero();
            assertNoOpenSlots(cluster);
        }
        // A node that has just restarted learns the new owner by gossip.
        Await.asserted(SystemCluster.SOON, () -> ClusterChecks.assertServes(cluster, 3, 1));
    }

    /**
     * After both kills, only the Raft log records the copy. An ACL keeps the source from deleting its leftover keys
     * until then.
     */
    @Test
    void aDeletedKeyStaysDeletedWhenLeaderAndSourceAgentDieAfterTheCutover(SystemCluster cluster) {
        assumeFalse(RedisBinary.find().isValkey(), "Valkey deletes the source's keys at the cutover");
        Pair pair = pair(cluster);
        String tag = "{" + HashTags.forSlot(FIRST) + "}";
        try (RedisProbe source = cluster.probe(cluster.primary(pair.from()));
                RedisProbe target = cluster.probe(cluster.primary(pair.to()))) {
            source.command("MSET", "kept" + tag, "1", "deleted" + tag, "1");
            source.command("ACL", "SETUSER", Security.AGENT_USER, "-unlink");
            long id;
            try {
                id = move(cluster, pair.to(), 0);
                Await.asserted(
                        TIMEOUT, () -> assertThat(target.get("deleted" + tag)).isPresent());
                Await.asserted(TIMEOUT, () -> target.command("DEL", "deleted" + tag));
                Await.asserted(
                        TIMEOUT,
                        () -> assertThat(operation(cluster, id).path("code").asText())
                                .isEqualTo("SOURCE_REFUSES"));
                Victim.SOURCE_AGENT.kill(cluster, pair);
                Victim.LEADER.kill(cluster, pair);
            } finally {
                source.command("ACL", "SETUSER", Security.AGENT_USER, "+@all");
            }
            cluster.restartCoordinator();
            cluster.heal();
            CommandResult resumed = cluster.cli("operations", Long.toString(id), "--resume");
            assertThat(resumed.code()).as(resumed.toString()).isZero();
            awaitDone(cluster, id);
        }
        try (RedisProbe owner = cluster.probe(cluster.primary(pair.to()))) {
            assertThat(owner.get("kept" + tag)).isPresent();
            assertThat(owner.get("deleted" + tag)).isEmpty();
        }
        assertNoOpenSlots(cluster);
    }

    /** Deletes the keys of a shard. The keys of earlier rounds would make each round longer. */
    static void empty(SystemCluster cluster, String shard) {
        try (RedisProbe primary = cluster.probe(cluster.primary(shard))) {
            primary.command("FLUSHALL");
        }
    }

    @Test
    void anAbortLeavesNoOpenSlot(SystemCluster cluster) {
        Pair pair = pair(cluster);
        try (SlotData data = cluster.slotData().fill("a", slots(), KEYS_PER_SLOT, 5)) {
            long id = move(cluster, pair.to(), 250);
            Await.until(TIMEOUT, () -> operation(cluster, id).toString(), () -> progress(cluster, id) > 0);
            CommandResult aborted = cluster.cli("operations", Long.toString(id), "--abort");
            assertThat(aborted.code()).as(aborted.toString()).isZero();
            Await.until(
                    TIMEOUT,
                    () -> operation(cluster, id).toString(),
                    () -> operation(cluster, id).path("state").asText().equals("aborted"));
            assertNoOpenSlots(cluster);
            assertThat(cluster.owns(pair.from(), FIRST + SLOTS - 1)).isTrue();
            assertThat(data.differences()).isEmpty();
            awaitDone(cluster, move(cluster, pair.from(), 0));
            assertThat(data.differences()).isEmpty();
        }
        ClusterChecks.assertServes(cluster, 3, 1);
    }

    static long move(SystemCluster cluster, String to, int keysPerSecond) {
        Rest.Response answer = cluster.rest()
                .post(
                        "/v1/operations",
                        "{\"kind\":\"move\",\"slots\":\"" + range() + "\",\"shard\":\"" + to + "\",\"keysPerSecond\":"
                                + keysPerSecond + "}");
        assertThat(answer.status()).as(answer.toString()).isEqualTo(200);
        return answer.body().path("id").asLong();
    }

    private static JsonNode operation(SystemCluster cluster, long id) {
        return cluster.rest().get("/v1/operations/" + id);
    }

    private static int progress(SystemCluster cluster, long id) {
        return operation(cluster, id).path("progress").path("slotsDone").asInt();
    }

    private static boolean isRunning(SystemCluster cluster, long id) {
        return operation(cluster, id).path("state").asText().equals("running");
    }

    static void awaitDone(SystemCluster cluster, long id) {
        Await.until(
                TIMEOUT,
                () -> operation(cluster, id).toString(),
                () -> operation(cluster, id).path("state").asText().equals("done"));
    }

    /** Checks that no node has a slot in IMPORTING or MIGRATING state, and that the slot map lists no migration. */
    static void assertNoOpenSlots(SystemCluster cluster) {
        assertThat(cluster.rest().get("/v1/slots").path("migrations").size()).isZero();
        for (String shard : cluster.shards()) {
            for (String agent :
                    List.of(cluster.primary(shard), cluster.replicas(shard).get(0))) {
                try (RedisProbe probe = cluster.probe(agent)) {
                    assertThat((String) probe.command("CLUSTER", "NODES")).doesNotContain("->-", "-<-");
                }
            }
        }
    }
}
