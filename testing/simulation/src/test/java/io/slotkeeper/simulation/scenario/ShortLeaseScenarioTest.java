package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The lease setting is 250 ms. The simulator's invariant checks detect any split-brain. */
class ShortLeaseScenarioTest {
    private static final long TRIAL_MILLIS = 5500;

    private final StagedCluster cluster =
            StagedCluster.formed(ControlOptions.of(new ClusterSettings(1, 1)).withLeases(LeaseTiming.ofLease(250)));
    private final FakeAgent primary = cluster.primaryOf("s1");
    private final FakeAgent replica = cluster.replicasOf("s1").get(0);

    @Test
    void aLeaseStartsLongAndShortensWithoutARecord() {
        assertThat(leaseMillis()).isEqualTo(1000);
        awaitShortLease();
        assertThat(cluster.consensus().state().maintenance().leases()).isEmpty();
    }

    @Test
    void theTrialWarmsUpTheProbesOnce() {
        awaitShortLease();
        cluster.run(10_000);
        assertThat(cluster.effects(Effect.Probe.class)).hasSize(1);
    }

    /** The leader is idle after 40 s. The offsets cover the phases of its tick and of the heartbeats. */
    @ParameterizedTest
    @ValueSource(longs = {0, 20, 40, 60, 80, 40_000, 40_030, 40_070})
    void aSilentHostIsReplacedSoonAfterItsShortLease(long afterMillis) {
        awaitShortLease();
        cluster.run(afterMillis);
        cluster.isolate(primary);
        cluster.run(300);
        assertThat(cluster.write(primary, 1)).isFalse();
        assertThat(cluster.primaryOf("s1")).isEqualTo(primary);
        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1") == replica, 100))
                .isTrue();
    }

    @Test
    void aPeerLeaseBridgesALateRenewalAndTheLeaseReturnsToTheDefault() {
        awaitShortLease();
        cluster.leader().process().pause(400);
        assertNeverFenced(700);
        assertThat(leaseMillis()).isEqualTo(1000);

        cluster.run(15_000);
        assertThat(leaseMillis()).as("the second trial is longer").isEqualTo(1000);
        awaitShortLease();
    }

    @Test
    void peerLeasesBridgeACoordinatorOutage() {
        awaitShortLease();
        cluster.stopCoordinators();
        assertNeverFenced(5000);
    }

    @Test
    void aDeadAgentCausesNoFailoverWhileItsNodeAnswers() {
        awaitShortLease();
        primary.stop();
        assertNeverFenced(5000);
    }

    /** The new leader cannot know which lease its predecessor granted last. */
    @Test
    void aNewLeaderWaitsForTheRegularLease() {
        awaitShortLease();
        cluster.isolate(primary);
        cluster.changeLeader();
        cluster.run(1250);
        assertThat(cluster.primaryOf("s1")).isEqualTo(primary);
        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1") == replica, 500))
                .isTrue();
    }

    @Test
    void aPrimaryThatCannotGetAPeerLeaseHasTheRegularLease() {
        awaitShortLease();
        replica.stop();
        cluster.run(1300);
        assertThat(leaseMillis()).isEqualTo(1000);
        replica.restart();
        cluster.run(1000);
        awaitShortLease();
    }

    @Test
    void aCpuLimitExtendsTheLeaseAsFarAsWithTheDefaultSetting() {
        awaitShortLease();
        primary.process().limitCpu(1);
        cluster.run(1500);
        assertThat(leaseMillis()).isEqualTo(8000);
    }

    private void awaitShortLease() {
        assertThat(cluster.runUntil(() -> leaseMillis() == 250, TRIAL_MILLIS)).isTrue();
        // The last regular lease must expire.
        cluster.run(1300);
    }

    private void assertNeverFenced(long millis) {
        assertThat(cluster.runUntil(() -> primary.node().isFenced(), millis)).isFalse();
        assertThat(cluster.isActive("s1", 1)).isTrue();
    }

    private long leaseMillis() {
        return cluster.leader()
                .loop()
                .overview(cluster.leader().now())
                .shards()
                .get(0)
                .leaseMillis();
    }
}
