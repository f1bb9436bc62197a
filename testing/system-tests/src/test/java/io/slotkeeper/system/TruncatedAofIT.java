package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** Restarts a primary from an AOF that contains its last history marker, while no coordinator runs. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(PrintLogs.class)
class TruncatedAofIT implements PrintLogs.Source {
    private static final Duration LONGER_THAN_A_PEER_LEASE_REQUEST = Duration.ofSeconds(1);

    private SystemCluster cluster;
    private String primary;
    private String replica;

    @BeforeAll
    void start() {
        assumeTrue(RedisBinary.find().major() >= 7, "this server has no functions");
        cluster = SystemCluster.start(SystemOptions.of("short-file", 1, 1).withAppendOnly(true));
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

    @BeforeEach
    void awaitMarkerAndKillTheCoordinator() {
        cluster.heal();
        // Before its first lease, an agent does not fence a primary that restarts without the boot guard.
        new ShardFixture(cluster, "s1").awaitFirstLease();
        primary = cluster.primary("s1");
        replica = cluster.replicas("s1").get(0);
        try (RedisProbe probe = cluster.probe(primary)) {
            probe.command("SET", "k", "old");
            Await.asserted(
                    SystemCluster.SOON,
                    () -> assertThat(new AppendOnlyFile(cluster.server(primary)).endsWithMarker())
                            .isTrue());
        }
        cluster.awaitReplicated("s1");
        cluster.coordinator().kill9();
    }

    /** Simulates a power loss with {@code appendfsync everysec}. */
    @Test
    void aWriteThatOnlyTheReplicaHasKeptSurvives() {
        try (RedisProbe probe = cluster.probe(primary);
                RedisProbe follower = cluster.probe(replica)) {
            // The pause keeps the agent from writing another marker after this write.
            probe.command("MULTI");
            probe.command("SET", "k", "new");
            probe.command("CLIENT", "PAUSE", "60000", "WRITE");
            probe.command("EXEC");
            follower.command("READONLY");
            Await.asserted(
                    SystemCluster.SOON,
                    () -> assertThat(follower.command("GET", "k")).isEqualTo("new"));
        }
        RedisServer server = killPrimary();
        new AppendOnlyFile(server).truncateAfterLastMarker(bytes -> 0);
        server.restart().awaitAnswering(SystemCluster.SOON);

        try (RedisProbe probe = cluster.probe(primary)) {
            Await.asserted(
                    SystemCluster.SOON,
                    () -> assertThat(probe.command("GET", "k")).isEqualTo("old"));
            Await.throughout(
                    LONGER_THAN_A_PEER_LEASE_REQUEST,
                    () -> assertThatThrownBy(() -> probe.command("SET", "other", "1"))
                            .hasMessageContaining("NOREPLICAS"));
        }
        cluster.heal();

        assertThat(cluster.primary("s1")).isEqualTo(replica);
        assertValue(replica, "new");
    }

    @Test
    void anIdlePrimaryResumesWritesWithoutALeader() {
        killPrimary().restart().awaitAnswering(SystemCluster.SOON);
        try (RedisProbe probe = cluster.probe(primary)) {
            Await.asserted(
                    SystemCluster.SOON,
                    () -> assertThat(probe.command("SET", "k", "since")).isEqualTo("OK"));
        }
        cluster.heal();

        assertThat(cluster.primary("s1")).isEqualTo(primary);
        assertValue(primary, "since");
    }

    /** Kills the primary and disables its boot guard. With the guard, the node would wait for a leader in any case. */
    private RedisServer killPrimary() {
        cluster.server(primary).killAndAwaitConfigCheck();
        return cluster.agents().reconfigure(primary, options -> options.withBootGuard(false));
    }

    private void assertValue(String agent, String value) {
        try (RedisProbe probe = cluster.probe(agent)) {
            assertThat(probe.command("GET", "k")).isEqualTo(value);
        }
    }
}
