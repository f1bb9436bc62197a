package io.slotkeeper.system;

import static io.slotkeeper.system.ClusterRestView.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.local.FreePorts;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import io.slotkeeper.testkit.RedisServerOptions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the in-sync set, priorities and zones on one group with {@code --write-safety confirmed}. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(PrintLogs.class)
class PromotionControlIT implements PrintLogs.Source {
    private static final String GROUP = "orders";
    private static final String HOME = "a1";
    private static final String ORDINARY = "a2";
    private static final String PREFERRED = "a3";
    private static final String STANDBY = "a4";

    private SystemCluster cluster;
    private ShardFixture shard;
    private long since;

    @BeforeAll
    void start() {
        cluster = SystemCluster.start(SystemOptions.ofGroups("promotion-control", List.of(GROUP), 3)
                .withZones("east", "west", "west", "remote")
                .withFlagsOf(PREFERRED, "--priority=10")
                .withFlagsOf(STANDBY, "--priority=0")
                .withAgentJvms(index -> index == 3 ? STANDBY : "agents")
                .withCoordinatorFlags("--write-safety=confirmed", "--failover-min-interval=0s"));
        shard = new ShardFixture(cluster, GROUP);
    }

    @Override
    public SystemCluster cluster() {
        return cluster;
    }

    @AfterAll
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @BeforeEach
    void bringThePrimaryHome() {
        cluster.heal();
        if (!shard.primary().equals(HOME)) {
            Promote.bySwitchover(cluster.rest(), GROUP, HOME);
        }
        shard.heal();
        shard.awaitInSync(List.of(ORDINARY, PREFERRED));
        since = cluster.historyEnd();
    }

    @Test
    void theInSyncSetFollowsTheDeathAndReturnOfAReplica() {
        cluster.server(ORDINARY).close();
        shard.awaitInSync(List.of(PREFERRED));
        assertThat(cluster.rest().get("/v1/slots").findValue("acks").asInt()).isEqualTo(1);

        shard.startMissing();
        shard.awaitInSync(List.of(ORDINARY, PREFERRED));
        assertThat(shard.codes(since)).contains("IN_SYNC_SET_CHANGED");
    }

    @Test
    void aForeignReplicaIsReportedWhileItIsConnected() {
        RedisServer primary = cluster.server(HOME);
        int port = FreePorts.reserve();
        RedisServerOptions options = RedisServerOptions.in(cluster.scratch().resolve("foreign"), port)
                .withReplicaOf(primary.address().getHost(), primary.port());
        try (RedisServer foreign = new RedisServer(primary.binary(), cluster.protect(options))) {
            foreign.start();
            Await.asserted(SOON, () -> assertThat(status()).contains("FOREIGN_REPLICA"));
        } finally {
            FreePorts.release(port);
        }
        Await.asserted(SOON, () -> assertThat(status()).doesNotContain("FOREIGN_REPLICA"));
    }

    @Test
    void aWaitingGroupFailsOverOnlyByForce() {
        shard.dropLink(ORDINARY);
        shard.awaitInSync(List.of(PREFERRED));
        cluster.server(PREFERRED).close();
        cluster.server(HOME).close();
        shard.restoreLink(ORDINARY);
        Await.asserted(SOON, () -> assertThat(shard.codes(since)).contains("CONFIRMED_WRITES_AT_RISK"));

        CommandResult refused = cluster.cli("failover", GROUP);
        assertThat(refused.code()).as(refused.toString()).isNotZero();
        assertThat(refused.err()).contains("confirmed writes", "--force");
        assertThat(shard.agents()).noneMatch(shard::acceptsWrites);

        CommandResult forced = cluster.cli("failover", GROUP, "--force");
        assertThat(forced.code()).as(forced.toString()).isZero();
        assertThat(forced.out()).contains("confirmed writes after offset", "may be lost");
        assertThat(shard.primary())
                .as("the standby has more data, but priority 0")
                .isEqualTo(ORDINARY);
        assertThat(shard.codes(since)).contains("FAILOVER_FORCED");
    }

    @Test
    void aLowerPriorityWinsAmongReplicasWithTheSameData() {
        assertThat(cluster.rest().get("/v1/nodes/" + PREFERRED).path("priority").asInt())
                .isEqualTo(10);
        // A PING would advance the offset, and might reach only one replica before the kill.
        shard.command(HOME, "CONFIG", "SET", "repl-ping-replica-period", "3600");
        // The leader waits only briefly for fresh offsets, so its last ones must be equal too.
        Await.asserted(SOON, () -> {
            try (RedisProbe primary = cluster.probe(HOME)) {
                assertThat(cluster.rest().get("/v1/nodes").path("nodes"))
                        .extracting(node -> node.path("offset").asLong())
                        .containsOnly(primary.role().offset());
            }
        });
        cluster.server(HOME).close();

        cluster.awaitHistory(since, GROUP, "PRIMARY_ACTIVATED", "PRIMARY_CRASHED");
        assertThat(shard.primary()).isEqualTo(PREFERRED);
    }

    @Test
    void aSwitchoverToAZoneChoosesItsBestReplica() {
        CommandResult result = Promote.byCommand(cluster, "switchover", GROUP, "--to-zone=west");

        assertThat(result.code()).as(result.toString()).isZero();
        assertThat(shard.primary()).isEqualTo(PREFERRED);
        assertThat(cluster.cli("switchover", GROUP, "--to-zone=north").err()).contains("no replica in zone 'north'");
    }

    @Test
    void theGroupFailsBackAfterTheQuietPeriodWithoutLosingAWrite() {
        Duration quiet = Duration.ofSeconds(2);
        restartCoordinator("--preferred-zone=east", "--failback-after=" + quiet.toSeconds() + "s");
        LedgerWriter writer = new LedgerWriter(shard, "failback", WriteRule.NO_WAIT);
        try {
            cluster.server(HOME).close();
            cluster.awaitHistory(since, GROUP, "PRIMARY_ACTIVATED", "PRIMARY_CRASHED");
            writer.start();
            writer.awaitWrite();
            long returned = System.nanoTime();
            shard.startMissing();

            cluster.awaitHistory(since, GROUP, "PRIMARY_ACTIVATED", "FAILBACK");
            assertThat(Duration.ofNanos(System.nanoTime() - returned)).isGreaterThan(quiet);
            writer.awaitWrite();
            writer.stop();
            assertThat(shard.primary()).isEqualTo(HOME);
            assertThat(writer.takeLost(cluster.server(HOME).address())).isZero();
        } finally {
            writer.stop();
            restartCoordinator();
        }
    }

    @Test
    void anUnreachableStandbyDoesNotStopThePeerLease() {
        cluster.awaitIdle();
        cluster.agent(STANDBY).freeze();
        cluster.server(STANDBY).sigstop();
        cluster.coordinator().freeze();
        try {
            // A late renewal fences the primary briefly on a busy machine. Without peer leases it would stay fenced.
            Await.sleepUntilElapsed(System.nanoTime(), Duration.ofSeconds(4));
            Await.until(SOON, () -> "a write during the outage", () -> shard.acceptsWrites(HOME));
        } finally {
            cluster.server(STANDBY).sigcont();
            cluster.agent(STANDBY).thaw();
            cluster.coordinator().thaw();
        }
    }

    private String status() {
        return cluster.rest().get("/v1/status").toString();
    }

    private void restartCoordinator(String... flags) {
        cluster.coordinator().terminate();
        cluster.coordinator().awaitExit(SOON);
        cluster.coordinators().restartWith("c1", flags);
        cluster.heal();
    }
}
