package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.raftlog.HistoryEntry;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests fences that interrupt a healthy primary. */
class FenceScenarioTest {
    private final StagedCluster cluster = StagedCluster.formed(1, 1);
    private final FakeAgent primary = cluster.primaryOf("s1");
    private final FakeAgent replica = cluster.replicasOf("s1").get(0);

    @Test
    void aNewPrimaryKeepsServingWhenTheQuorumIsLostBeforeItsFirstLease() {
        long epoch = cluster.shard("s1").epoch();
        cluster.request(new PromotionRequest(ElectionKind.SWITCHOVER, "s1", Optional.empty(), 5000));
        assertThat(cluster.runUntil(() -> cluster.isActive("s1", epoch + 1), 1000))
                .isTrue();
        cluster.loseLeader();

        assertThat(cluster.runUntil(() -> !cluster.acceptsWrites(replica), 10_000))
                .isFalse();
    }

    @Test
    void theHistoryReportsHowLongWritesWereRejectedWithoutALeader() {
        cluster.loseLeader();
        replica.stop();
        assertThat(cluster.runUntil(() -> !cluster.acceptsWrites(primary), 3000))
                .isTrue();
        cluster.run(7500);
        cluster.changeLeader();
        cluster.run(10_000);

        assertThat(cluster.log().state().history())
                .filteredOn(entry -> entry.code().equals("FENCED_IN_VAIN"))
                .extracting(HistoryEntry::text)
                .singleElement()
                .asString()
                .containsPattern("rejected writes for 4\\d{3} ms because its lease expired");
    }
}
