package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.raftlog.HistoryEntry;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Late renewals make leases longer, and every leader waits for the longer lease before a failover. */
class LeaseLengthScenarioTest {
    private final StagedCluster cluster = StagedCluster.formed(1, 1);
    private final FakeAgent primary = cluster.primaryOf("s1");

    @Test
    void lateRenewalsMakeTheLeaseLongerForAWhile() {
        delayRenewals();
        assertThat(leaseMillis()).isEqualTo(2000);
        assertThat(codes()).contains("LEASE_LONGER");
        cluster.run(8000);
        assertThat(leaseMillis()).isEqualTo(2000);
        cluster.run(6000);
        assertThat(leaseMillis()).isZero();
        assertThat(codes()).contains("LEASE_SHORTER");
    }

    @ParameterizedTest
    @CsvSource({"300, 0", "4000, 2000"})
    void aLeaderThatIsLateMakesTheLeaseLongerUnlessItIsNew(long leaderAgeMillis, long expected) {
        cluster.changeLeader();
        cluster.run(leaderAgeMillis);

        cluster.leader().process().pause(700);
        cluster.run(1500);

        assertThat(leaseMillis()).isEqualTo(expected);
        assertThat(cluster.write(primary, 1)).isTrue();
    }

    @Test
    void anAgentThatIsLateMakesTheLeaseOfANewLeaderLonger() {
        cluster.changeLeader();
        cluster.run(300);

        delayRenewals();

        assertThat(leaseMillis()).isEqualTo(2000);
    }

    @Test
    void aSilentHostIsWaitedForAsLongAsItsLeaseLasts() {
        delayRenewals();
        cluster.isolate(primary);
        cluster.run(1300);
        assertThat(cluster.write(primary, 1)).as("the lease is still valid").isTrue();
        cluster.run(1100);
        assertThat(cluster.primaryOf("s1")).isEqualTo(primary);
        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1") != primary, 1000))
                .isTrue();
    }

    @Test
    void aLongerLeaseDoesNotKeepAnUnreachablePrimaryReady() {
        primary.process().limitCpu(1);
        cluster.run(1500);
        assertThat(leaseMillis()).isEqualTo(8000);
        assertThat(cluster.leader().loop().overview(cluster.now()).ready()).isTrue();

        cluster.isolate(primary);
        cluster.run(2500);

        assertThat(cluster.primaryOf("s1")).isEqualTo(primary);
        assertThat(cluster.leader().loop().overview(cluster.now()).ready()).isFalse();
    }

    /** Otherwise the invariant checks would detect a split-brain. */
    @Test
    void aNewLeaderWaitsForTheLongerLeasesOfItsPredecessor() {
        delayRenewals();
        cluster.isolate(primary);
        cluster.changeLeader();
        cluster.run(2400);
        assertThat(cluster.primaryOf("s1")).isEqualTo(primary);
        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1") != primary, 3000))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({"500, 0", "200, 0", "100, 2000", "50, 4000", "1, 8000"})
    void aCpuLimitKeepsTheLeaseLongWhileItApplies(long limitMillis, long expected) {
        primary.process().limitCpu(limitMillis);
        cluster.run(1500);
        assertThat(leaseMillis()).isEqualTo(expected);
        cluster.run(150_000);
        assertThat(leaseMillis()).isEqualTo(expected);
        primary.process().limitCpu(0);
        cluster.run(15_000);
        assertThat(leaseMillis()).isZero();
    }

    @Test
    void anAgentThatStartsWithACpuLimitNeverGetsAShortLease() {
        StagedCluster fresh = StagedCluster.unformed(1, 1);
        fresh.agents().forEach(agent -> agent.process().limitCpu(50));
        fresh.loseLeader();
        fresh.run(1500);
        fresh.changeLeader();
        fresh.run(3000);

        assertThat(fresh.effects(Effect.Grant.class)
                        .map(sent -> sent.grant().timing().leaseMillis()))
                .containsOnly(4000L);
    }

    private void delayRenewals() {
        primary.process().pause(600);
        cluster.run(1000);
    }

    private long leaseMillis() {
        return cluster.consensus().state().maintenance().leaseMillis("s1");
    }

    private List<String> codes() {
        return cluster.consensus().state().history().stream()
                .map(HistoryEntry::code)
                .toList();
    }
}
