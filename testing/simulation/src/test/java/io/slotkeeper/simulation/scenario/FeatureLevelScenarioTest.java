package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.overview.ShardStatus;
import io.slotkeeper.core.protocol.FeatureLevel;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.MaintenanceResult;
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
        shard.cluster.readableLevel(0);
        shard.run(3000);

        shard.crash("a2");

        shard.awaitAcks(1);
        assertThat(shard.cluster.consensus().state().featureLevel()).isGreaterThanOrEqualTo(FeatureLevel.OLDEST);
    }

    @Test
    void aNewLeaderUsesTheCommittedLevel() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        cluster.readableLevel(0);
        cluster.restartCoordinators();
        cluster.run(3000);

        assertThat(lookUp(cluster)).isInstanceOf(MaintenanceResult.Done.class);
        cluster.crash(cluster.replicasOf("s1").get(0));
        assertThat(cluster.runUntil(() -> !cluster.map().downNodes().isEmpty(), 2000))
                .isTrue();
        cluster.replicasOf("s1").get(0).stop();
        assertThat(cluster.runUntil(() -> hasDroppedPeer(cluster), 5000)).isTrue();
    }

    /** Release 0.4.0 announces level 2 if it runs with {@code --allow-rollback}, but reads all of level 3. */
    @Test
    void theOldestSupportedLevelIsCommittedWhateverTheCoordinatorsAnnounce() {
        StagedCluster cluster = StagedCluster.formedAtLevel(2, 1, 1);

        assertThat(cluster.log().state().featureLevel()).isEqualTo(FeatureLevel.OLDEST);
        assertThat(lookUp(cluster)).isInstanceOf(MaintenanceResult.Done.class);
        assertThat(warnings(cluster)).isEmpty();
    }

    private static boolean hasDroppedPeer(StagedCluster cluster) {
        return !cluster.log().state().membership().joining().isEmpty();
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
