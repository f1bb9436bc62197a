package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.testkit.RedisServer;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;

/** Kills or freezes processes, including several at once. */
@Tag("faults")
@OnSharedHosts
@Tag("long")
class ProcessFaultsIT {
    private static final int CLIENTS = 100;
    private static final Duration SHORT_FREEZE = Duration.ofMillis(400);

    @FaultTest
    void theLeaderIsKilledTogetherWithAPrimary(SystemCluster cluster) {
        try (FaultWorkload workload = FaultWorkload.start(cluster).writeToReplica("s1")) {
            JavaProcess leader = cluster.coordinator(cluster.leader());
            RedisServer primary = cluster.server(workload.primary("s1"));
            leader.terminateForcibly();
            long fault = primary.kill9();
            Duration writable = workload.awaitReplicaWritable("s1", fault);
            FaultTimings.add("leader and primary killed: writable", writable, Duration.ofMillis(1_500));
            workload.allowLoss("s1", fault);
            workload.verify();
        }
    }

    /**
     * Simulates a power loss of half of the nodes and one coordinator. No agent is left in the zone to fence, and no
     * node is left that needs fencing.
     */
    @FaultTest
    void aZoneIsKilled(SystemCluster cluster) {
        try (FaultWorkload workload = FaultWorkload.start(cluster)) {
            Zone zone = Zone.withAllPrimaries(cluster);
            workload.rememberPrimaries();
            cluster.shards().forEach(workload::writeToReplica);
            long fault = zone.kill();
            for (String shard : cluster.shards()) {
                Duration writable = workload.awaitReplicaWritable(shard, fault);
                workload.allowLoss(shard, fault);
                FaultTimings.add("zone killed: shard writable", writable, Duration.ofSeconds(3));
            }
            workload.verify();
        }
    }

    /** The primary wakes up after its replacement, and must acknowledge none of the queued writes. */
    @FaultTest
    void aPrimaryIsFrozenWhileWritesOfManyClientsAreQueued(SystemCluster cluster) {
        try (FaultWorkload workload = FaultWorkload.start(cluster).writeToReplica("s1")) {
            workload.addClients("s1", CLIENTS);
            RedisServer primary = cluster.server(workload.primary("s1"));
            long fault = System.nanoTime();
            primary.sigstop();
            Duration writable = workload.awaitReplicaWritable("s1", fault);
            FaultTimings.add("primary frozen: writable", writable, Duration.ofMillis(2_500));
            primary.sigcontUnlessKilled();
            workload.allowLoss("s1", fault);
            workload.verify();
        }
    }

    /** The writes sent during the freeze are acknowledged late, and are kept. */
    @FaultTest
    void aPrimaryIsFrozenForLessThanHangAfter(SystemCluster cluster) {
        try (FaultWorkload workload = FaultWorkload.start(cluster)) {
            workload.addClients("s1", CLIENTS);
            RedisServer primary = cluster.server(workload.primary("s1"));
            primary.sigstop();
            // The length of the freeze is the subject of this test, so a fixed sleep is right.
            LockSupport.parkNanos(SHORT_FREEZE.toNanos());
            primary.sigcont();
            workload.verify();
            assertThat(workload.elections("s1")).isEmpty();
        }
    }
}
