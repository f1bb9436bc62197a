package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.testkit.Ack;
import io.slotkeeper.testkit.History;
import io.slotkeeper.testkit.HistoryChecker;
import io.slotkeeper.testkit.WriteLoad;
import io.slotkeeper.testkit.check.LossCheck;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Kills the only coordinator. Clients are not affected, and the coordinator recovers from its log. */
@OnSharedCluster
class CoordinatorLossIT {
    /**
     * Recovery takes half a second on an idle machine. On a saturated one, agents took 8 s to reconnect after the third
     * restart within 25 s.
     */
    private static final Duration BOUND = Duration.ofSeconds(15);

    @Test
    void aCoordinatorCrashDoesNotAffectClients(SystemCluster cluster) {
        List<JsonNode> history = historyWithAPromotion(cluster);
        long version = cluster.version();
        try (WriteLoad load = cluster.load(2)) {
            load.awaitMore(200, SystemCluster.SOON);
            cluster.coordinator().kill9();
            load.awaitMore(1000, SystemCluster.SOON);
            cluster.restartCoordinator();
            cluster.awaitHealthy();
            load.awaitMore(200, SystemCluster.SOON);
            History writes = load.stop();
            assertThat(writes.errors()).isEmpty();
            assertThat(cluster.checker().check(writes).clean()).isTrue();
        }
        assertThat(cluster.version()).as("a healthy cluster is not disturbed").isEqualTo(version);
        assertThat(cluster.history(0)).startsWith(history.toArray(JsonNode[]::new));
    }

    @Test
    void anOrderlyStopLogsNoException(SystemCluster cluster) {
        long version = cluster.version();
        int before = cluster.coordinator().output().length();
        cluster.coordinator().terminate();
        assertThat(cluster.coordinator().awaitExit(SystemCluster.SOON)).isEqualTo(143);
        assertThat(cluster.coordinator().output().substring(before))
                .contains("coordinator c1 is stopping")
                .doesNotContain("Exception", "already registered");

        cluster.heal();
        assertThat(cluster.version()).isEqualTo(version);
    }

    /**
     * Returns a history that ends with a switchover. Waits for the switchover's last timing, which is recorded slightly
     * later.
     */
    private static List<JsonNode> historyWithAPromotion(SystemCluster cluster) {
        long before = cluster.historyEnd();
        Promote.bySwitchover(cluster.rest(), "s1");
        Await.asserted(
                SystemCluster.SOON,
                () -> assertThat(cluster.awaitHistory(before, "s1", "PRIMARY_ACTIVATED", "SWITCHOVER_REQUESTED")
                                .path("figures")
                                .has("publishMicros"))
                        .isTrue());
        cluster.awaitHealthy();
        return cluster.history(0);
    }

    @Test
    void aPrimaryThatCrashesDuringTheOutageIsReplacedAfterTheRestart(SystemCluster cluster) {
        String former = cluster.primary("s2");
        String successor = cluster.nodeId(cluster.replicas("s2").get(0));
        List<JsonNode> seen = new ArrayList<>();
        try (WriteLoad load = cluster.load(2)) {
            try (FrameRecorder frames = cluster.stream()) {
                cluster.coordinator().kill9();
                Await.until(SystemCluster.SOON, () -> "the end of the stream", frames::ended);
                seen.addAll(frames.frames());
            }
            long version = FrameRecorder.versionOf(seen.get(seen.size() - 1));
            load.awaitMore(100, SystemCluster.SOON);
            LossCheck.Deposed kill = LossCheck.Deposed.kill(cluster.server(former));
            cluster.restartCoordinator();
            cluster.awaitCoordinator();
            long ready = System.nanoTime();
            try (FrameRecorder frames = FrameRecorder.since(cluster.httpPort(), version)) {
                frames.awaitPrimary("s2", successor, version, BOUND);
                System.out.printf(
                        "Failed over %.0f ms after the coordinator's return%n", (System.nanoTime() - ready) / 1e6);
                seen.addAll(frames.frames());
            }
            FrameRecorder.assertGapFree(seen);
            load.awaitAckSentAfter(ready, slot -> cluster.owns("s2", slot), BOUND);
            cluster.heal();
            assertLosses(cluster, load.stop(), kill);
        }
    }

    private static void assertLosses(SystemCluster cluster, History writes, LossCheck.Deposed kill) {
        HistoryChecker.Report report = cluster.checker().check(writes);
        System.out.println("After the loss of coordinator and primary: " + report + ", errors " + writes.errors());
        ClusterChecks.assertExplained(writes, report, List.of(kill));
        assertThat(writes.acks()).extracting(Ack::node).contains(kill.node());
    }
}
