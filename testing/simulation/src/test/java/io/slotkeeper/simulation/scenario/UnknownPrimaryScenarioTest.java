package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.Reaction;
import io.slotkeeper.simulation.cluster.StagedCluster;
import org.junit.jupiter.api.Test;

/** A replica can replicate only from a primary that is in its node table. */
class UnknownPrimaryScenarioTest {
    /** The replica knows as many nodes as it should, but one of them is a former primary instead of the current one. */
    @Test
    void aReplicaThatKnowsOnlyAFormerPrimaryIsIntroducedToTheCurrentOne() {
        StagedCluster cluster = StagedCluster.formed(1, 2);
        FakeAgent primary = cluster.primaryOf("s1");
        FakeAgent former = cluster.replicasOf("s1").get(0);
        FakeAgent replica = cluster.replicasOf("s1").get(1);
        cluster.makeStalePrimary(former, 100, 0);
        // The former primary keeps its claim for the whole test.
        for (int i = 0; i < 100; i++) {
            former.scheduleReaction(CommandType.YIELD, Reaction.FAIL);
            former.scheduleReaction(CommandType.DISOWN_SLOTS, Reaction.FAIL);
        }
        replica.node().known.remove(primary.node().id());
        cluster.network().cutBothWays(former.name(), primary.name());
        cluster.network().cutBothWays(former.name(), replica.name());
        replica.node().follow(former.node().id());
        cluster.bus().report(former);

        assertThat(cluster.runUntil(() -> replica.node().follows(primary.node()), 5000))
                .as(cluster::trace)
                .isTrue();
        assertThat(former.node().slots().isEmpty()).isFalse();
    }
}
