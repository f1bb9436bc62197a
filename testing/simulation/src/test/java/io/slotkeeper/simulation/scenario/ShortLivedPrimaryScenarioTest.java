package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.FaultTriggers;
import io.slotkeeper.simulation.cluster.StagedCluster;
import io.slotkeeper.simulation.cluster.StagedGroups;
import io.slotkeeper.simulation.redis.Release;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A promoted primary fails at once, so that only its replicas are left in its replication stream. */
class ShortLivedPrimaryScenarioTest {

    @ParameterizedTest(name = "standalone: {0}, {1}, restarts empty: {2}")
    @CsvSource({
        "false, REDIS_6_2, false", "false, REDIS_6_2, true", "true, REDIS_6_2, false", "true, REDIS_6_2, true",
        "false, REDIS_7_2, false", "false, REDIS_7_2, true", "true, REDIS_7_2, false", "true, REDIS_7_2, true"
    })
    void itsReplicasAreNotForeign(boolean standalone, Release release, boolean restartsEmpty) {
        StagedCluster cluster = standalone ? StagedGroups.formed(2, "s1") : StagedCluster.formed(1, 2);
        cluster.redis().release(release);
        cluster.write("s1", 100);
        cluster.run(1000);
        FakeAgent first = cluster.primaryOf("s1");
        // The agent still replies to the promotion, but neither reports the node's data nor writes a marker.
        cluster.faultTriggers().register(FaultTriggers.Event.PROMOTION, FakeAgent::stop);
        cluster.request(new PromotionRequest(ElectionKind.SWITCHOVER, "s1", Optional.empty(), 1000));
        cluster.run(100);
        FakeAgent second = cluster.primaryOf("s1");
        assertThat(second).isNotEqualTo(first);
        assertThat(first.node().replicationId).isEqualTo(second.node().replicationId);
        assertThat(cluster.write(second, 5)).isTrue();
        cluster.run(10);
        long keys = second.node().keys;

        if (restartsEmpty) {
            cluster.restartUnnoticed(second, true);
        } else {
            cluster.crash(second);
        }
        cluster.run(100);
        second.restart();
        cluster.runUntil(
                () -> !cluster.primaryOf("s1").equals(second) && cluster.acceptsWrites(cluster.primaryOf("s1")),
                15_000);

        assertThat(cluster.primaryOf("s1"))
                .as(() -> cluster.leader().loop().overview(cluster.now()).text())
                .isNotEqualTo(second);
        assertThat(cluster.acceptsWrites(cluster.primaryOf("s1"))).isTrue();
        assertThat(cluster.primaryOf("s1").node().keys).isEqualTo(keys);
    }
}
