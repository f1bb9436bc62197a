package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.local.HashTags;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import io.slotkeeper.testkit.check.SlotData;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests behaviour specific to Valkey, mostly its handling of IMPORTING and MIGRATING states. Valkey takes over such
 * slots on its own, and its replicas have these states too.
 */
class ValkeyIT {
    private static final int SLOT_OF_TARGET = 16_000;
    private static final String TAG = "{" + HashTags.forSlot(7) + "}";
    private static final int KEYS = 100;

    static RedisBinary valkeyOrSkip() {
        Optional<RedisBinary> valkey = RedisBinary.find(RedisBinary::isValkey);
        assumeTrue(valkey.isPresent(), "requires Valkey; add its path to " + RedisBinary.EXTRA_SERVERS_VARIABLE);
        return valkey.orElseThrow();
    }

    @Test
    void noKeyIsLostWhenTheTargetRestartsBeforeItsAgent() {
        try (SystemCluster cluster = SystemCluster.start(SystemOptions.of("valkey", 2, 1)
                        .withBinary(valkeyOrSkip())
                        .withSeparateAgents());
                SlotData data = cluster.slotData()
                        .fill("own", List.of(SLOT_OF_TARGET), 100, 1)
                        .fill("moved", MigrationIT.slots(), 5, 1)) {
            String former = cluster.primary("s2");
            long id = MigrationIT.move(cluster, "s2", 50);
            Await.until(
                    SystemCluster.SOON,
                    () -> "the IMPORTING state in nodes.conf",
                    () -> hasSavedImportingState(cluster.server(former)));
            cluster.server(former).kill9();
            Await.until(SystemCluster.SOON, () -> "a successor", () -> !former.equals(cluster.primary("s2")));
            cluster.agent(former).kill9();
            liftThrottle(cluster, id);

            Await.asserted(
                    SystemCluster.SOON,
                    () -> assertThat(waitsOrHasEnded(cluster, id)).isTrue());
            startSoThatItContactsTheSourceFirst(cluster, former);
            Await.asserted(SystemCluster.SOON, () -> {
                try (RedisProbe probe = cluster.probe(former)) {
                    assertThat(probe.info("role")).isEqualTo("slave");
                }
            });
            cluster.agent(former).start();
            MigrationIT.awaitDone(cluster, id);

            assertThat(data.differences()).isEmpty();
            Await.asserted(SystemCluster.SOON, () -> MigrationIT.assertNoOpenSlots(cluster));
        }
    }

    /**
     * The Raft log has reassigned a slot, and the target dies before it takes the slot. Its replica has no IMPORTING
     * state, like a replica that has just restarted.
     */
    @Test
    void noKeyIsLostWhenTheTargetDiesDuringTheCutover() {
        SystemOptions options = SystemOptions.of("valkey-handover", 2, 1)
                .withBinary(valkeyOrSkip())
                .inOneJvm();
        try (SystemCluster cluster = SystemCluster.start(options);
                RedisProbe source = cluster.probe(cluster.primary("s1"));
                RedisProbe target = cluster.probe(cluster.primary("s2"))) {
            fill(source);
            long id = moveSlowly(cluster);
            Await.until(SystemCluster.SOON, () -> "the first copy", () -> target.dbSize() > 0);
            // A signal cannot hit that moment, so an ACL denies the target every way to take the slot.
            target.command("ACL", "SETUSER", Security.AGENT_USER, "-exec", "-cluster|setslot");
            liftThrottle(cluster, id);
            Await.until(SystemCluster.SOON, () -> "the handover", () -> cluster.owns("s2", 7));
            Await.asserted(
                    SystemCluster.SOON,
                    () -> assertThat(cluster.rest()
                                    .get("/v1/operations/" + id)
                                    .path("code")
                                    .asText())
                            .isEqualTo("TARGET_REFUSES"));
            Await.asserted(SystemCluster.SOON, () -> target.command("CLUSTER", "SETSLOT", "7", "STABLE"));

            String former = cluster.primary("s2");
            cluster.server(former).kill9();
            Await.until(
                    SystemCluster.SOON,
                    () -> "the failover",
                    () -> !cluster.primary("s2").equals(former));
            CommandResult resumed = cluster.cli("operations", Long.toString(id), "--resume");
            assertThat(resumed.code()).as(resumed.toString()).isZero();

            assertAllKeysArrive(cluster, id);
        }
    }

    /**
     * The migration was started manually, so keys leave the source one by one. The target's replica has no IMPORTING
     * state here either.
     */
    @Test
    void noKeyIsLostWhenTheTargetDiesDuringAKeyByKeyMigration() {
        SystemOptions options = SystemOptions.of("valkey-by-hand", 2, 1)
                .withBinary(valkeyOrSkip())
                .inOneJvm();
        try (SystemCluster cluster = SystemCluster.start(options);
                RedisProbe source = cluster.probe(cluster.primary("s1"));
                RedisProbe target = cluster.probe(cluster.primary("s2"))) {
            String former = cluster.primary("s2");
            String port = Integer.toString(cluster.server(former).port());
            fill(source);
            Await.asserted(SystemCluster.SOON, () -> {
                target.command("CLUSTER", "SETSLOT", "7", "IMPORTING", source.nodeId());
                source.command("CLUSTER", "SETSLOT", "7", "MIGRATING", target.nodeId());
                source.command(
                        "MIGRATE", "127.0.0.1", port, TAG + 1, "0", "1000", "REPLACE", "AUTH", Security.PASSWORD);
            });
            long id = moveSlowly(cluster);
            Await.until(SystemCluster.SOON, () -> "a second key", () -> target.dbSize() > 1);
            Await.asserted(SystemCluster.SOON, () -> target.command("CLUSTER", "SETSLOT", "7", "STABLE"));

            cluster.server(former).kill9();

            Await.until(SystemCluster.SOON, () -> "a successor", () -> !former.equals(cluster.primary("s2")));
            cluster.server(former).start();
            liftThrottle(cluster, id);
            assertAllKeysArrive(cluster, id);
        }
    }

    /** Simulates NAT. Nothing listens on the announced address, which the agents see too. */
    @Test
    void nodesThatAnnounceExternalAddressesMigrateSlotsAndFailOver() {
        String outside = "127.0.0.9";
        SystemOptions options =
                SystemOptions.of("valkey-nat", 2, 1).withBinary(valkeyOrSkip()).inOneJvm();
        try (SystemCluster cluster = SystemCluster.start(options);
                RedisProbe source = cluster.probe(cluster.primary("s1"));
                RedisProbe replica = cluster.probe(cluster.replicas("s2").get(0))) {
            for (String agent : cluster.agents().names()) {
                try (RedisProbe probe = cluster.probe(agent)) {
                    probe.command("CONFIG", "SET", "cluster-announce-client-ipv4", outside);
                }
            }
            Await.asserted(
                    SystemCluster.SOON,
                    () -> assertThat(replica.command("CLUSTER", "NODES")
                                    .toString()
                                    .lines())
                            .allMatch(line -> line.contains(outside)));
            fill(source);
            long id = moveSlowly(cluster);
            liftThrottle(cluster, id);
            assertAllKeysArrive(cluster, id);

            // As after the loss of a host, the replica's agent rereads the node list before the leader decides
            // anything.
            assertThat(cluster.cli("pause").code()).isZero();
            cluster.server(cluster.primary("s2")).kill9();
            Await.until(
                    SystemCluster.SOON,
                    () -> "a broken link",
                    () -> replica.info("master_link_status").equals("down"));
            Await.sleepUntilElapsed(System.nanoTime(), Duration.ofSeconds(2));
            assertThat(cluster.cli("resume").code()).isZero();

            Await.asserted(
                    SystemCluster.SOON,
                    () -> assertThat(replica.command("GET", TAG + 1)).isEqualTo("1"));
        }
    }

    private static void fill(RedisProbe source) {
        String script = "for i = 1, ARGV[1] do redis.call('SET', KEYS[1] .. i, i) end";
        Await.asserted(SystemCluster.SOON, () -> source.command("EVAL", script, "1", TAG, Integer.toString(KEYS)));
    }

    private static long moveSlowly(SystemCluster cluster) {
        Rest.Response begun = cluster.rest()
                .post("/v1/operations", "{\"kind\":\"move\",\"slots\":\"7\",\"shard\":\"s2\",\"keysPerSecond\":1}");
        assertThat(begun.status()).as(begun.toString()).isEqualTo(200);
        return begun.body().path("id").asLong();
    }

    private static void liftThrottle(SystemCluster cluster, long id) {
        CommandResult lifted = cluster.cli("operations", Long.toString(id), "--throttle", "0");
        assertThat(lifted.code()).as(lifted.toString()).isZero();
    }

    private static void assertAllKeysArrive(SystemCluster cluster, long id) {
        MigrationIT.awaitDone(cluster, id);
        try (RedisProbe successor = cluster.probe(cluster.primary("s2"))) {
            assertThat(successor.dbSize()).isEqualTo(KEYS);
        }
    }

    private static boolean hasSavedImportingState(RedisServer server) {
        try {
            return Files.readString(server.options().directory().resolve("nodes.conf"))
                    .contains("-<-");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean waitsOrHasEnded(SystemCluster cluster, long id) {
        JsonNode operation = cluster.rest().get("/v1/operations/" + id);
        return operation.path("state").asText().equals("done")
                || operation.path("waitingFor").asText().contains("by itself");
    }

    /**
     * Restarts the former primary while its successor is frozen. Failovers are paused, because the successor could
     * otherwise be reported as hung.
     */
    private static void startSoThatItContactsTheSourceFirst(SystemCluster cluster, String former) {
        assertThat(cluster.cli("pause").code()).isZero();
        RedisServer successor = cluster.server(cluster.primary("s2"));
        successor.sigstop();
        cluster.server(former).start().awaitAnswering(SystemCluster.SOON);
        try (RedisProbe probe = cluster.probe(former)) {
            Await.asserted(
                    SystemCluster.SOON,
                    () -> assertThat(Long.parseLong(probe.clusterInfo("cluster_stats_messages_received")))
                            .as("cluster bus messages from the source and its replica")
                            .isGreaterThanOrEqualTo(2));
        }
        successor.sigcont();
        assertThat(cluster.cli("resume").code()).isZero();
    }
}
