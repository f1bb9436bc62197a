package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.PromotionResult;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests replicas that are up but receive no replication stream, for example because of a wrong password, a bad
 * certificate or an overflowing buffer.
 */
class BrokenLinkScenarioTest {
    private static final long KEYS = 1000;

    private final StagedCluster cluster = StagedCluster.formed(1, 2);
    private final FakeAgent primary = cluster.primaryOf("s1");
    private final FakeAgent disconnected = cluster.replicasOf("s1").get(0);
    private final FakeAgent connected = cluster.replicasOf("s1").get(1);

    @Test
    void aBrokenLinkIsReportedUntilItIsUpAgain() {
        breakLink(disconnected);
        assertThat(status()).contains("s1", "(" + disconnected.name() + ") has received no replication data");

        disconnected.node().link.authFails = false;
        assertThat(cluster.runUntil(() -> !status().contains("has received no replication data"), 5000))
                .isTrue();
    }

    @Test
    void aConnectedReplicaIsPreferred() {
        breakLink(disconnected);
        write();
        cluster.crash(primary);

        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1") == connected, 1000))
                .isTrue();
        assertThat(connected.node().keys()).isEqualTo(primary.node().keys());
    }

    @Test
    void disconnectedReplicasWaitForThePrimaryToRestart() {
        breakLink(disconnected);
        breakLink(connected);
        write();
        long keys = primary.node().keys();
        cluster.crash(primary);
        cluster.run(2000);
        assertThat(cluster.primaryOf("s1")).isEqualTo(primary);

        cluster.start(primary, false);
        assertThat(cluster.runUntil(() -> cluster.acceptsWrites(primary), 5000)).isTrue();
        assertThat(primary.node().keys()).isEqualTo(keys);
    }

    @Test
    void aDisconnectedReplicaIsPromotedIfThePrimaryStaysDown() {
        breakLink(disconnected);
        breakLink(connected);
        cluster.crash(primary);

        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1") != primary && cluster.isReady(), 10_000))
                .isTrue();
    }

    /** The dry run of a manual failover reports the expected data loss. */
    @Test
    void aDryRunReportsWhatADisconnectedReplicaWouldLose() {
        breakLink(disconnected);
        write();

        assertThat(plan(connected).loss()).startsWith("The replica had all writes");
        assertThat(plan(disconnected).loss())
                .contains("had been disconnected from its primary for", "bytes", "are lost");
        assertThat(cluster.primaryOf("s1")).as("a dry run changes nothing").isEqualTo(primary);
    }

    private PromotionResult.Planned plan(FakeAgent replica) {
        long request = cluster.request(new PromotionRequest(
                ElectionKind.FAILOVER, "s1", Optional.of(replica.name()), 1000, true, Optional.empty(), false));
        assertThat(cluster.runUntil(() -> cluster.answer(request).isPresent(), 1000))
                .isTrue();
        assertThat(cluster.answer(request).orElseThrow()).isInstanceOf(PromotionResult.Planned.class);
        return (PromotionResult.Planned) cluster.answer(request).orElseThrow();
    }

    /**
     * Writes more bytes than the primary's replication pings account for, and waits until the leader has received the
     * new offset.
     */
    private void write() {
        assertThat(cluster.write("s1", KEYS)).isTrue();
        cluster.run(500);
    }

    private void breakLink(FakeAgent replica) {
        replica.node().link.authFails = true;
        replica.node().link.disconnect();
        cluster.run(10_000);
    }

    private String status() {
        return cluster.leader().loop().overview(cluster.now()).text();
    }
}
