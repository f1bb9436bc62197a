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
    void aPrimaryThatIsCutOffIsFencedThenReplaced(SystemCluster cluster) {
        replaced(cluster, (network, host) -> network.cut(host));
    }

    @FaultTest
    void aPrimaryThatIsHeardByNobodyIsFencedThenReplaced(SystemCluster cluster) {
        replaced(cluster, TestNetwork::cutOut);
    }

    @FaultTest
    void aPrimaryThatHearsNobodyIsFencedThenReplaced(SystemCluster cluster) {
        replaced(cluster, TestNetwork::cutIn);
    }

    private static void replaced(SystemCluster cluster, BiFunction<TestNetwork, Host, Long> cut) {
        try (FaultWatch watch = FaultWatch.start(cluster).atHeir("s1").inside("s1")) {
            long fault = cut.apply(cluster.network(), cluster.host(watch.primary("s1")));
            Duration writable = watch.awaitHeirWritable("s1", fault);
            Duration last = watch.lastInside("s1", fault);
            FaultFigures.add("primary cut off: refused inside", last, FENCED);
            FaultFigures.add("primary cut off: writable outside", writable, WRITABLE);
            watch.lossAllowed("s1", fault);
            watch.judge();
            assertThat(watch.elections("s1")).hasSize(1);
            assertThat(watch.elections("s2")).isEmpty();
            assertThat(watch.elections("s3")).isEmpty();
        }
    }

    @FaultTest
    void aPrimaryThatLosesOnlyItsReplicaStays(SystemCluster cluster) {
        try (FaultWatch watch = FaultWatch.start(cluster).inside("s1")) {
            String replica = cluster.replicas("s1").get(0);
            long fault = cluster.network()
                    .cutBetween(List.of(cluster.host(watch.primary("s1"))), List.of(cluster.host(replica)));
            stays(cluster, watch, fault);
        }
    }

    @FaultTest
    void aPrimaryThatOnlyTheCoordinatorsLoseStays(SystemCluster cluster) {
        try (FaultWatch watch = FaultWatch.start(cluster).inside("s1")) {
            List<Host> coordinators =
                    cluster.coordinatorIds().stream().map(cluster::host).toList();
            long fault = cluster.network().cutBetween(List.of(cluster.host(watch.primary("s1"))), coordinators);
            stays(cluster, watch, fault);
        }
    }

    /** The leader still reaches its followers, so Raft alone would not replace it. */
    @FaultTest
    void aLeaderThatHearsNoAgentGivesWayToOneThatDoes(SystemCluster cluster) {
        try (FaultWatch watch = FaultWatch.start(cluster).atHeir("s1")) {
            List<Host> agents =
                    cluster.agents().names().stream().map(cluster::host).toList();
            cluster.network().cutBetween(List.of(cluster.host(cluster.leader())), agents);
            long fault = cluster.server(watch.primary("s1")).kill9();
            watch.awaitHeirWritable("s1", fault);
            watch.lossAllowed("s1", fault);
            watch.judge();
            assertThat(watch.elections("s1")).hasSize(1);
        }
    }

    private static void stays(SystemCluster cluster, FaultWatch watch, long fault) {
        Duration time = Duration.ofSeconds(3);
        Await.throughout(time, () -> assertThat(watch.elections("s1")).isEmpty());
        Duration last = watch.lastInside("s1", fault);
        watch.judge();
        assertThat(last).isGreaterThan(time.minusMillis(500));
        assertThat(cluster.primary("s1")).isEqualTo(watch.primary("s1"));
    }

    /** Packet loss repeatedly stalls connections throughout the cluster for a few hundred milliseconds. */
    @FaultTest
    void linksThatLosePacketsCostNoAcknowledgedWrite(SystemCluster cluster) {
        assumeThat(NetworkSupport.nftablesMissing()).as("nftables").isEmpty();
        try (FaultWatch watch = FaultWatch.start(cluster)) {
            long fault = cluster.network().lose(LOST_PERCENT, cluster.network().hosts());
            watch.writeFor(Duration.ofSeconds(10));
            cluster.network().heal();
            for (String shard : cluster.shards()) {
                int failovers = watch.elections(shard).size();
                System.out.println(LOST_PERCENT + " % of packets lost: " + failovers + " failovers of " + shard);
                if (failovers > 0) {
                    watch.lossAllowed(shard, fault);
                }
            }
            watch.judge();
        }
    }

    /** The hosts of the zone still reach each other. They include one coordinator, which has no quorum. */
    @FaultTest
    void aZoneThatIsCutOffIsFencedThenReplaced(SystemCluster cluster) {
        try (FaultWatch watch = FaultWatch.start(cluster)) {
            Zone zone = Zone.withAllPrimaries(cluster);
            watch.rememberPrimaries();
            cluster.shards().forEach(shard -> watch.atHeir(shard).inside(shard));
            long fault = cluster.network().island(zone.hosts());
            for (String shard : cluster.shards()) {
                Duration writable = watch.awaitHeirWritable(shard, fault);
                FaultFigures.add("zone cut off: shard writable outside", writable, ZONE_WRITABLE);
            }
            for (String shard : cluster.shards()) {
                FaultFigures.add("zone cut off: refused inside", watch.lastInside(shard, fault), FENCED);
            }
            // Heal before querying the coordinators, because each request to a partitioned one costs several seconds.
            cluster.network().heal();
            cluster.shards().forEach(shard -> watch.lossAllowed(shard, fault));
            watch.judge();
        }
    }
}
