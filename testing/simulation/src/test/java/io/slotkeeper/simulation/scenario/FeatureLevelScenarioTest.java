package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.overview.ShardStatus;
import io.slotkeeper.core.protocol.FeatureLevel;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.MaintenanceResult;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.simulation.cluster.FakeRaft;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A new leader that gets no answer from a dead coordinator sees level 0 announced. */
class FeatureLevelScenarioTest {

    @ParameterizedTest(name = "standalone: {0}, level {1}")
    @CsvSource({"false, 3", "true, 3", "false, 2", "true, 2"})
    void theInSyncSetShrinksAfterTheLeaderIsLost(boolean standalone, int level) {
        ConfirmedCluster shard = ConfirmedCluster.atLevel(standalone, level);
        ((FakeRaft) shard.cluster.consensus()).crash(shard.cluster.leader());
        shard.cluster.readableLevel(FeatureLevel.V0_1);
        shard.run(3000);

        shard.crash("a2");

        shard.awaitAcks(1);
        assertThat(shard.cluster.consensus().state().featureLevel()).isEqualTo(level == FeatureLevel.V0_4 ? level : 0);
    }

    @Test
    void aNewLeaderUsesTheCommittedLevel() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        cluster.readableLevel(FeatureLevel.V0_1);
        cluster.restartCoordinators();
        cluster.run(3000);

        assertThat(lookUp(cluster)).isInstanceOf(MaintenanceResult.Done.class);
        cluster.crash(cluster.replicasOf("s1").get(0));
        assertThat(cluster.runUntil(() -> !cluster.map().downNodes().isEmpty(), 2000))
                .isTrue();
        cluster.primaryOf("s1").process().limitCpu(50);
        assertThat(cluster.runUntil(() -> hasLongerLease(cluster), 5000)).isTrue();
    }

    @Test
    void withheldChangesAreReportedAndFollowTheUpgrade() {
        StagedCluster cluster = StagedCluster.formedAtLevel(FeatureLevel.V0_1, 1, 2);
        assertThat(warnings(cluster)).isEmpty();

        cluster.crash(cluster.replicasOf("s1").get(0));
        cluster.primaryOf("s1").process().limitCpu(50);
        cluster.run(5000);

        assertThat(cluster.map().downNodes()).isEmpty();
        assertThat(hasLongerLease(cluster)).isFalse();
        assertThat(lookUp(cluster)).isInstanceOf(Result.Refused.class);
        assertThat(warnings(cluster)).singleElement().satisfies(warning -> {
            assertThat(warning.code()).isEqualTo("CHANGES_WITHHELD");
            assertThat(warning.text()).contains("DOWN_NODES_CHANGED", "LEASE_CHANGED");
        });

        cluster.readableLevel(FeatureLevel.V0_3);
        cluster.run(2000);

        assertThat(cluster.map().downNodes()).hasSize(1);
        assertThat(hasLongerLease(cluster)).isTrue();
        assertThat(warnings(cluster)).isEmpty();
        assertThat(cluster.log().state().featureLevel())
                .as("release 0.3 cannot read the level")
                .isZero();
    }

    private static boolean hasLongerLease(StagedCluster cluster) {
        return !cluster.log().state().maintenance().leases().isEmpty();
    }

    private static MaintenanceResult lookUp(StagedCluster cluster) {
        long id = cluster.request(new MaintenanceRequest.SentinelLookup(
                cluster.shard("s1").primary().id()));
        cluster.run(100);
        return cluster.maintenanceAnswer(id).orElseThrow();
    }

    private static List<ShardStatus.Finding> warnings(StagedCluster cluster) {
        return cluster.leader().loop().overview(cluster.leader().now()).warnings();
    }
}
