package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.local.RedisProcessException;
import io.slotkeeper.testkit.RedisServer;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;

/** Kills or freezes processes, including several at once. */
@Tag("faults")
@OnSharedHosts
class ProcessFaultsIT {
    private static final int CLIENTS = 100;
    private static final Duration SHORT_FREEZE = Duration.ofMillis(400);

    @FaultTest
    void theLeaderIsKilledTogetherWithAPrimary(SystemCluster cluster) {
        try (FaultWatch watch = FaultWatch.start(cluster).atHeir("s1")) {
            JavaProcess leader = cluster.coordinator(cluster.leader());
            RedisServer primary = cluster.server(watch.primary("s1"));
            leader.terminateForcibly();
            long fault = primary.kill9();
            Duration writable = watch.awaitHeirWritable("s1", fault);
            FaultFigures.add("leader and primary killed: writable", writable, Duration.ofMillis(1_500));
            watch.lossAllowed("s1", fault);
            watch.judge();
        }
    }

    /**
     * Simulates a power loss of half of the nodes and one coordinator. No agent is left in the zone to fence, and no
     * node is left that needs fencing.
     */
    @FaultTest
    void aZoneIsKilled(SystemCluster cluster) {
        try (FaultWatch watch = FaultWatch.start(cluster)) {
            Zone zone = Zone.withAllPrimaries(cluster);
            watch.rememberPrimaries();
            cluster.shards().forEach(watch::atHeir);
            long fault = zone.kill();
            for (String shard : cluster.shards()) {
                Duration writable = watch.awaitHeirWritable(shard, fault);
                watch.lossAllowed(shard, fault);
                FaultFigures.add("zone killed: shard writable", writable, Duration.ofSeconds(3));
            }
            watch.judge();
        }
    }

    /** The agent kills the frozen primary before a replica is promoted, so SIGCONT cannot wake it. */
    @FaultTest
    void aPrimaryIsFrozenWhileWritesOfManyClientsAreQueued(SystemCluster cluster) {
        try (FaultWatch watch = FaultWatch.start(cluster).atHeir("s1")) {
            watch.manyAt("s1", CLIENTS);
            RedisServer primary = cluster.server(watch.primary("s1"));
            long fault = System.nanoTime();
            primary.sigstop();
            Duration writable = watch.awaitHeirWritable("s1", fault);
            FaultFigures.add("primary frozen: writable", writable, Duration.ofMillis(2_500));
            wakeIfAlive(primary);
            watch.lossAllowed("s1", fault);
            watch.judge();
        }
    }

    private static void wakeIfAlive(RedisServer server) {
        try {
            server.sigcont();
        } catch (RedisProcessException e) {
            // The agent has killed the node as expected, perhaps just now. Any other reason for the failed signal fails
            // the test.
            assertThat(server.isAlive()).as("%s", e.getMessage()).isFalse();
        }
    }

    /** The writes sent during the freeze are acknowledged late, and are kept. */
    @FaultTest
    void aPrimaryIsFrozenForLessThanHangAfter(SystemCluster cluster) {
        try (FaultWatch watch = FaultWatch.start(cluster)) {
            watch.manyAt("s1", CLIENTS);
            RedisServer primary = cluster.server(watch.primary("s1"));
            primary.sigstop();
            // The length of the freeze is the subject of this test, so a fixed sleep is right.
            LockSupport.parkNanos(SHORT_FREEZE.toNanos());
            primary.sigcont();
            watch.judge();
            assertThat(watch.elections("s1")).isEmpty();
        }
    }
}
