package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.slotkeeper.testkit.net.Host;
import io.slotkeeper.testkit.net.NetworkSupport;
import io.slotkeeper.testkit.net.TestNetwork;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Tag;

/** Partitions hosts in each direction, and checks what clients on both sides of the partition see. */
@Tag("faults")
@OnSharedHosts
class NetworkCutIT {
    /** The default lease plus the time to fence. */
    private static final Duration FENCED = Duration.ofMillis(1_250);

    private static final int LOST_PERCENT = 5;
    private static final Duration WRITABLE = Duration.ofMillis(2_500);
    private static final Duration ZONE_WRITABLE = Duration.ofSeconds(3);

    @FaultTest
    void aPartitionedPrimaryIsFencedThenReplaced(SystemCluster cluster) {
        assertReplacedAfter(cluster, (network, host) -> network.cut(host));
    }

    @FaultTest
    void aPrimaryThatCannotSendIsFencedThenReplaced(SystemCluster cluster) {
        assertReplacedAfter(cluster, TestNetwork::cutOut);
    }

    @FaultTest
    void aPrimaryThatCannotReceiveIsFencedThenReplaced(SystemCluster cluster) {
        assertReplacedAfter(cluster, TestNetwork::cutIn);
    }

    static void assertReplacedAfter(SystemCluster cluster, BiFunction<TestNetwork, Host, Long> cut) {
        try (FaultWorkload workload =
                FaultWorkload.start(cluster).writeToReplica("s1").localWriter("s1")) {
            long fault = cut.apply(cluster.network(), cluster.host(workload.primary("s1")));
            Duration writable = workload.awaitReplicaWritable("s1", fault);
            Duration last = workload.stopLocalWriter("s1", fault);
            FaultTimings.add("primary cut off: refused inside", last, FENCED);
            FaultTimings.add("primary cut off: writable outside", writable, WRITABLE);
            workload.allowLoss("s1", fault);
            workload.verify();
            assertThat(workload.promotions("s1")).hasSize(1);
            assertThat(workload.elections("s2")).isEmpty();
            assertThat(workload.elections("s3")).isEmpty();
        }
    }

    @FaultTest
    void aPrimaryThatLosesOnlyItsReplicaStays(SystemCluster cluster) {
        try (FaultWorkload workload = FaultWorkload.start(cluster).localWriter("s1")) {
            String replica = cluster.replicas("s1").get(0);
            long fault = cluster.network()
                    .cutBetween(List.of(cluster.host(workload.primary("s1"))), List.of(cluster.host(replica)));
            assertPrimaryStays(cluster, workload, fault);
        }
    }

    @FaultTest
    void aPrimaryThatLosesOnlyTheCoordinatorsStays(SystemCluster cluster) {
        try (FaultWorkload workload = FaultWorkload.start(cluster).localWriter("s1")) {
            List<Host> coordinators =
                    cluster.coordinatorIds().stream().map(cluster::host).toList();
            long fault = cluster.network().cutBetween(List.of(cluster.host(workload.primary("s1"))), coordinators);
            assertPrimaryStays(cluster, workload, fault);
        }
    }

    /** The leader still reaches its followers, so Raft alone would not replace it. */
    @FaultTest
    @Tag("long")
    void aLeaderThatReachesNoAgentTransfersLeadership(SystemCluster cluster) {
        try (FaultWorkload workload = FaultWorkload.start(cluster).writeToReplica("s1")) {
            List<Host> agents =
                    cluster.agents().names().stream().map(cluster::host).toList();
            cluster.network().cutBetween(List.of(cluster.host(cluster.leader())), agents);
            long fault = cluster.server(workload.primary("s1")).kill9();
            workload.awaitReplicaWritable("s1", fault);
            workload.allowLoss("s1", fault);
            workload.verify();
            assertThat(workload.promotions("s1")).hasSize(1);
        }
    }

    private static void assertPrimaryStays(SystemCluster cluster, FaultWorkload workload, long fault) {
        Duration time = Duration.ofSeconds(3);
        Await.throughout(time, () -> assertThat(workload.elections("s1")).isEmpty());
        Duration last = workload.stopLocalWriter("s1", fault);
        workload.verify();
        assertThat(last).isGreaterThan(time.minusMillis(500));
        assertThat(cluster.primary("s1")).isEqualTo(workload.primary("s1"));
    }

    /** Packet loss repeatedly stalls connections throughout the cluster for a few hundred milliseconds. */
    @FaultTest
    void packetLossLosesNoAcknowledgedWrite(SystemCluster cluster) {
        assumeThat(NetworkSupport.nftablesMissing()).as("nftables").isEmpty();
        try (FaultWorkload workload = FaultWorkload.start(cluster)) {
            long fault = cluster.network().lose(LOST_PERCENT, cluster.network().hosts());
            workload.writeFor(Duration.ofSeconds(10));
            cluster.network().heal();
            for (String shard : cluster.shards()) {
                int failovers = workload.elections(shard).size();
                System.out.println(LOST_PERCENT + " % of packets lost: " + failovers + " failovers of " + shard);
                if (failovers > 0) {
                    workload.allowLoss(shard, fault);
                }
            }
            workload.verify();
        }
    }

    /** The hosts of the zone still reach each other. They include one coordinator, which has no quorum. */
    @FaultTest
    void thePrimariesOfAPartitionedZoneAreFencedThenReplaced(SystemCluster cluster) {
        try (FaultWorkload workload = FaultWorkload.start(cluster)) {
            Zone zone = Zone.withAllPrimaries(cluster);
            workload.rememberPrimaries();
            cluster.shards().forEach(shard -> workload.writeToReplica(shard).localWriter(shard));
            long fault = cluster.network().island(zone.hosts());
            for (String shard : cluster.shards()) {
                Duration writable = workload.awaitReplicaWritable(shard, fault);
                FaultTimings.add("zone cut off: shard writable outside", writable, ZONE_WRITABLE);
            }
            for (String shard : cluster.shards()) {
                FaultTimings.add("zone cut off: refused inside", workload.stopLocalWriter(shard, fault), FENCED);
            }
            // Heal before querying the coordinators, because each request to a partitioned one costs several seconds.
            cluster.network().heal();
            cluster.shards().forEach(shard -> workload.allowLoss(shard, fault));
            workload.verify();
        }
    }
}
