package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Priorities, the preferred zone, failback and standbys, in clusters and in groups. */
class PriorityScenarioTest {
    @ParameterizedTest(name = "standalone: {0}")
    @ValueSource(booleans = {false, true})
    void lowerPriorityWinsAmongEquals(boolean standalone) {
        for (String preferred : List.of("a2", "a3")) {
            ConfirmedCluster shard = ConfirmedCluster.plain(standalone);
            shard.agent(preferred).priority(10);
            shard.run(500);
            shard.crash("a1");
            shard.awaitPrimary(preferred);
        }
    }

    @ParameterizedTest(name = "standalone: {0}")
    @ValueSource(booleans = {false, true})
    void moreDataWinsOverPriority(boolean standalone) {
        ConfirmedCluster shard = ConfirmedCluster.plain(standalone);
        shard.agent("a2").priority(10);
        shard.stall("a2", true);
        shard.run(300);
        shard.crash("a1");
        shard.awaitPrimary("a3");
    }

    @ParameterizedTest(name = "standalone: {0}")
    @ValueSource(booleans = {false, true})
    void preferredZoneWinsOverPriority(boolean standalone) {
        ConfirmedCluster shard = ConfirmedCluster.preferring(standalone, "z3", 0);
        shard.agent("a2").priority(10);
        shard.run(5000);
        assertThat(shard.primary()).as("the primary without failback").isEqualTo("a1");

        shard.crash("a1");
        shard.awaitPrimary("a3");
    }

    @ParameterizedTest(name = "standalone: {0}")
    @ValueSource(booleans = {false, true})
    void failbackWaitsForTheQuietPeriodAndHappensOnce(boolean standalone) {
        ConfirmedCluster shard = ConfirmedCluster.preferring(standalone, "z1", 4000);
        shard.crash("a1");
        shard.run(2000);
        shard.cluster.start(shard.agent("a1"), false);
        shard.run(3500);
        assertThat(shard.primary()).isNotEqualTo("a1");

        shard.awaitPrimary("a1");
        shard.run(20_000);
        assertThat(shard.cluster.shard(shard.shard).epoch()).isEqualTo(3);
        assertThat(shard.codes()).contains("FAILBACK");
    }

    @ParameterizedTest(name = "standalone: {0}")
    @ValueSource(booleans = {false, true})
    void noFailbackToReplicaThatLags(boolean standalone) {
        ConfirmedCluster shard = ConfirmedCluster.preferring(standalone, "z1", 4000);
        shard.crash("a1");
        shard.run(2000);
        shard.cluster.start(shard.agent("a1"), false);
        shard.run(2000);
        shard.stall("a1", true);
        shard.run(15_000);
        assertThat(shard.primary()).isNotEqualTo("a1");
        assertThat(shard.isServing()).isTrue();

        shard.stall("a1", false);
        shard.awaitPrimary("a1");
    }

    @ParameterizedTest(name = "standalone: {0}")
    @ValueSource(booleans = {false, true})
    void noFailbackToNodeThatKeepsRestarting(boolean standalone) {
        ConfirmedCluster shard = ConfirmedCluster.preferring(standalone, "z1", 4000);
        for (int i = 0; i < 5; i++) {
            shard.cluster.restartUnnoticed(shard.agent("a1"), false);
            shard.run(3000);
        }
        assertThat(shard.cluster.shard(shard.shard).epoch()).isEqualTo(2);
    }

    @ParameterizedTest(name = "standalone: {0}")
    @ValueSource(booleans = {false, true})
    void primaryNeedsNoPeerLeaseFromStandby(boolean standalone) {
        for (boolean standby : List.of(false, true)) {
            ConfirmedCluster shard = ConfirmedCluster.plain(standalone);
            shard.agent("a3").priority(standby ? 0 : 100);
            shard.run(2000);
            shard.cluster.isolate(shard.agent("a3"));
            shard.cluster.agents().forEach(shard.cluster::isolateFromCoordinators);
            shard.run(10_000);
            assertThat(shard.isServing()).isEqualTo(standby);
        }
    }

    @ParameterizedTest(name = "standalone: {0}")
    @ValueSource(booleans = {false, true})
    void standbyLeavesTheInSyncSetAndIsPromotedOnlyByName(boolean standalone) {
        ConfirmedCluster shard = ConfirmedCluster.plain(standalone);
        shard.agent("a3").priority(0);
        shard.awaitAcks(1);
        shard.cluster.redis().crash(shard.agent("a2").node());
        shard.crash("a1");
        shard.run(10_000);
        assertThat(shard.isServing()).isFalse();

        shard.request(ElectionKind.FAILOVER, Optional.of("a3"), Optional.empty(), true);
        shard.awaitPrimary("a3");
    }

    @ParameterizedTest(name = "standalone: {0}")
    @ValueSource(booleans = {false, true})
    void formerStandbyReplacesACrashedPrimary(boolean standalone) {
        ConfirmedCluster shard = withStandbyAhead(standalone);
        shard.crash("a1");
        shard.run(2000);
        assertThat(shard.isServing()).isFalse();

        shard.agent("a3").priority(100);
        shard.awaitPrimary("a3");
    }

    /** The primary's agent has never listed the node as a peer, so the primary may be running on a peer lease without it. */
    @ParameterizedTest(name = "standalone: {0}")
    @ValueSource(booleans = {false, true})
    void formerStandbyDoesNotReplaceASilentPrimary(boolean standalone) {
        ConfirmedCluster shard = withStandbyAhead(standalone);
        shard.cluster.isolate(shard.agent("a1"));
        shard.agent("a3").priority(100);
        shard.run(10_000);

        assertThat(shard.primary()).isEqualTo("a1");
    }

    /** The primary's last heartbeat may still list the node as a peer, although the primary has dropped it since. */
    @Test
    void anOldHeartbeatDoesNotAdmitAFormerStandby() {
        for (int millis = 0; millis <= 600; millis += 20) {
            StagedCluster cluster = StagedCluster.formed(1, 2);
            FakeAgent primary = cluster.primaryOf("s1");
            FakeAgent remote = cluster.replicasOf("s1").get(1);
            remote.priority(0);
            cluster.run(millis);
            for (FakeAgent local : List.of(primary, cluster.replicasOf("s1").get(0))) {
                cluster.isolateFromCoordinators(local);
                cluster.network().cutBothWays(local.name(), remote.name());
            }
            remote.priority(100);
            cluster.run(10_000);

            assertThat(cluster.agents().stream().filter(cluster::acceptsWrites))
                    .as("writable nodes after a partition at %d ms", millis)
                    .hasSizeLessThan(2);
        }
    }

    private static ConfirmedCluster withStandbyAhead(boolean standalone) {
        ConfirmedCluster shard = ConfirmedCluster.plain(standalone);
        shard.agent("a3").priority(0);
        shard.run(2000);
        shard.stall("a2", true);
        shard.run(200);
        return shard;
    }

    @ParameterizedTest(name = "standalone: {0}")
    @ValueSource(booleans = {false, true})
    void switchoverReachesStandbyByItsZone(boolean standalone) {
        ConfirmedCluster shard = ConfirmedCluster.plain(standalone);
        shard.agent("a3").priority(0);
        shard.awaitAcks(1);
        shard.request(ElectionKind.SWITCHOVER, Optional.empty(), Optional.of("z3"), false);
        shard.awaitPrimary("a3");
    }
}
