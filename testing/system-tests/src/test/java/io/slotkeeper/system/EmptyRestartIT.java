package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.HashTags;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.History;
import io.slotkeeper.testkit.HistoryChecker;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServerOptions;
import io.slotkeeper.testkit.WriteLoad;
import io.slotkeeper.transfer.backup.KeyLossDetector;
import io.slotkeeper.transfer.backup.RestoreTarget;
import io.slotkeeper.transfer.node.DataScope;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** Kills a primary and restarts it immediately, empty or with old data. The data of its replicas must survive. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(PrintLogs.class)
class EmptyRestartIT implements PrintLogs.Source {
    private static final Duration LONGER_THAN_A_SYNC = Duration.ofSeconds(7);
    private static final String DEFAULT_DELAY = "5";

    private SystemCluster cluster;

    @BeforeAll
    void start() {
        cluster = SystemCluster.start(SystemOptions.of("empty", 2, 1).withSeparateAgents());
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Override
    public SystemCluster cluster() {
        return cluster;
    }

    @BeforeEach
    void heal() {
        cluster.heal();
    }

    @Test
    void serves() {
        ClusterChecks.assertServes(cluster, 2, 1);
    }

    /**
     * A primary that drops its backlog starts a new replication history, so to a disconnected replica it looks
     * restarted.
     */
    @Test
    void noPrimaryDropsItsBacklog() {
        try (RedisProbe primary = cluster.probe(cluster.primary("s1"))) {
            Await.asserted(
                    SystemCluster.SOON,
                    () -> assertThat(primary.config("repl-backlog-ttl")).isEqualTo("0"));
        }
    }

    @Test
    void anEmptyPrimaryIsReplacedWhileTheCoordinatorRuns() {
        History history = write();
        String primary = cluster.primary("s1");
        String replica = cluster.replicas("s1").get(0);
        cluster.agents().restartEmpty(primary, UnaryOperator.identity());
        assertReplaced("s1", replica, history);
    }

    @Test
    void anEmptyPrimaryIsReplacedIfItStartsBeforeItsAgentWithARewrittenConfig() {
        History history = write();
        String primary = cluster.primary("s1");
        String replica = cluster.replicas("s1").get(0);
        cluster.agent(primary).kill9();

        cluster.agents()
                .restartEmpty(
                        primary,
                        options ->
                                options.withLine("repl-diskless-sync-delay 0").withLine("min-replicas-to-write 0"))
                .awaitAnswering(SystemCluster.SOON);

        try (RedisProbe probe = cluster.probe(primary)) {
            Await.asserted(
                    SystemCluster.SOON,
                    () -> assertThatThrownBy(() -> probe.command("DEL", HashTags.forSlot(0)))
                            .hasMessageContaining("NOREPLICAS"));
        }
        Await.asserted(
                SystemCluster.SOON,
                () -> assertThat(cluster.rest().get("/v1/status").path("text").asText())
                        .contains("restarted while its agent is down"));
        assertThat(cluster.rest().get("/v1/status").path("ready").asBoolean()).isFalse();
        cluster.startMissing();
        assertReplaced("s1", replica, history);
    }

    @Test
    void anEmptyPrimaryIsReplacedWithoutTheSyncGuard() {
        History history = write();
        String primary = cluster.primary("s2");
        String replica = cluster.replicas("s2").get(0);
        restartUnguarded(primary, replica, UnaryOperator.identity());
        assertReplaced("s2", replica, history);
        // Repeat with disk-based replication, the default of Redis 6.2, which does not delay a full sync.
        restartUnguarded(replica, primary, options -> options.withLine("repl-diskless-sync no"));
        assertReplaced("s2", primary, history);
        cluster.server(replica).close();
        cluster.agents()
                .restartEmpty(
                        replica,
                        options -> cluster.protect(RedisServerOptions.in(options.directory(), options.port())));
    }

    /**
     * Restarts a primary empty and without the sync guard. Nothing protects a replica that reconnects before the
     * primary's agent does, so a wrong password keeps the replica away until then.
     */
    private void restartUnguarded(String primary, String replica, UnaryOperator<RedisServerOptions> change) {
        try (RedisProbe follower = cluster.probe(replica)) {
            follower.command("CONFIG", "SET", "masterauth", "not yet");
            cluster.agents().restartEmpty(primary, options -> change.apply(options.withSyncGuard(false)));
            Await.asserted(SystemCluster.SOON, () -> {
                try (RedisProbe restarted = cluster.probe(primary)) {
                    boolean held = restarted.config("repl-diskless-sync").equals("yes")
                            && !restarted.config("repl-diskless-sync-delay").equals(DEFAULT_DELAY);
                    assertThat(held || !restarted.role().primary())
                            .as("the node blocks full syncs, or was replaced before its agent saw it")
                            .isTrue();
                }
            });
            follower.command("CONFIG", "SET", "masterauth", "");
        }
    }

    /**
     * A restore must not trust the restarted primary either, because keys written to it are lost when it is replaced.
     */
    @Test
    void replicasKeepTheirDataWhileTheCoordinatorIsDown() throws Exception {
        History history = write();
        String primary = cluster.primary("s1");
        String replica = cluster.replicas("s1").get(0);
        long keys = keys(replica);
        try (KeyLossDetector restore = restoreLossDetector()) {
            cluster.coordinator().kill9();
            cluster.agents().restartEmpty(primary, UnaryOperator.identity()).awaitAnswering(SystemCluster.SOON);
            assertThat(keys(primary)).isZero();
            FutureTask<SlotSet> lost = new FutureTask<>(restore::pollLostSlots);
            new Thread(lost, "restore").start();
            Await.throughout(
                    LONGER_THAN_A_SYNC,
                    () -> assertThat(keys(replica)).as("keys of the replica").isEqualTo(keys));
            assertThat(lost).isNotDone();
            cluster.restartCoordinator();
            assertReplaced("s1", replica, history);
            assertThat(lost.get().stream()).contains(0).doesNotContain(16_383);
        }
    }

    private KeyLossDetector restoreLossDetector() throws IOException {
        CoordinatorClient client =
                new CoordinatorClient(List.of(URI.create(cluster.rest().base())));
        return new KeyLossDetector(new RestoreTarget(DataScope.select(client, Optional.empty()), cluster.nodeAccess()));
    }

    /** By default Redis saves an RDB periodically, and restarts from the last one. */
    @Test
    void aPrimaryWithAnOldRdbStaysFencedWhileTheCoordinatorIsDown() {
        String primary = cluster.primary("s1");
        String replica = cluster.replicas("s1").get(0);
        write();
        try (RedisProbe probe = cluster.probe(primary)) {
            probe.save();
        }
        History history = write();
        long keys = keys(replica);
        cluster.coordinator().kill9();
        cluster.server(primary).kill9();
        cluster.server(primary).restart().awaitAnswering(SystemCluster.SOON);
        assertThat(keys(primary)).isPositive().isLessThan(keys);
        try (RedisProbe probe = cluster.probe(primary)) {
            // A node that has just started rejects writes with another error for a while.
            Await.asserted(
                    SystemCluster.SOON,
                    () -> assertThatThrownBy(() -> probe.command("DEL", HashTags.forSlot(0)))
                            .hasMessageContaining("NOREPLICAS"));
        }
        cluster.restartCoordinator();
        assertReplaced("s1", replica, history);
    }

    @Test
    void theHistoryReportsTheLossWhenNoReplicaHasMoreThanTheOldRdb() {
        String primary = cluster.primary("s1");
        String replica = cluster.replicas("s1").get(0);
        write();
        long saved = keys(primary);
        try (RedisProbe probe = cluster.probe(primary)) {
            probe.save();
        }
        write();
        long before = cluster.historyEnd();
        cluster.server(replica).kill9();
        cluster.server(primary).kill9();
        cluster.server(primary).restart().awaitAnswering(SystemCluster.SOON);
        Await.asserted(
                SystemCluster.SOON,
                () -> assertThat(cluster.rest().get("/v1/status").toString()).contains("COPY_POSTPONED"));
        cluster.agents().restartEmpty(replica, UnaryOperator.identity());

        Await.asserted(
                SystemCluster.SOON,
                () -> assertThat(cluster.history(before))
                        .filteredOn(entry -> entry.path("code").asText().equals("PRIMARY_RESTARTED"))
                        .extracting(entry -> entry.path("text").asText())
                        .singleElement()
                        .asString()
                        .contains("It has " + saved + " keys, and had ", "are lost."));
        cluster.heal();
    }

    /** The old RDB may hold more keys than the shard does by now. The writes since the failover must still win. */
    @Test
    void aFormerPrimaryWithAnOldRdbDoesNotRegainItsRole() {
        assumeTrue(RedisBinary.find().hasFunctions(), "Redis 6.2 gives no way to detect that the RDB is older");
        String former = cluster.primary("s2");
        String successor = cluster.replicas("s2").get(0);
        write(600);
        try (RedisProbe probe = cluster.probe(former)) {
            probe.save();
            assertThat(probe.command("FLUSHALL")).isEqualTo("OK");
        }
        awaitReplicated();
        cluster.server(former).kill9();
        Await.asserted(
                SystemCluster.SOON, () -> assertThat(cluster.primary("s2")).isEqualTo(successor));
        History history = write(60);
        cluster.server(former).restart().awaitAnswering(SystemCluster.SOON);
        cluster.heal();
        assertThat(cluster.primary("s2")).isEqualTo(successor);
        HistoryChecker.Report report = cluster.checker().check(history);
        assertThat(report.clean()).as(report.toString()).isTrue();
        awaitReplicated();
    }

    private History write() {
        History history = write(300);
        awaitReplicated();
        return history;
    }

    private History write(int count) {
        try (WriteLoad load = cluster.load(2)) {
            load.awaitMore(count, SystemCluster.SOON);
            return load.stop();
        }
    }

    private void awaitReplicated() {
        for (String shard : cluster.shards()) {
            String replica = cluster.replicas(shard).get(0);
            Await.asserted(SystemCluster.SOON, () -> assertThat(keys(replica)).isEqualTo(keys(cluster.primary(shard))));
        }
    }

    private void assertReplaced(String shard, String successor, History history) {
        cluster.awaitCoordinator();
        Await.until(
                SystemCluster.SOON,
                () -> successor + " as primary of " + shard + ": "
                        + cluster.rest().get("/v1/status"),
                () -> cluster.primary(shard).equals(successor));
        cluster.heal();
        HistoryChecker.Report report = cluster.checker().check(history);
        assertThat(report.clean()).as(report.toString()).isTrue();
        awaitReplicated();
    }

    private long keys(String agent) {
        try (RedisProbe probe = cluster.probe(agent)) {
            return probe.dbSize();
        }
    }
}
