package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A shard has lost power. Its primary restarts without data, and the replica with the older data starts first. */
class PendingReplicaScenarioTest {
    private final StagedCluster cluster = StagedCluster.formed(1, 2);
    private final FakeAgent primary = cluster.primaryOf("s1");
    private final FakeAgent older = cluster.replicasOf("s1").get(0);
    private final FakeAgent newer = cluster.replicasOf("s1").get(1);
    private long keys;

    @BeforeEach
    void losePower() {
        cluster.agents().forEach(agent -> agent.node().disk.appendOnly(true));
        cluster.write("s1", 100);
        cluster.run(2000);
        cluster.crash(older);
        cluster.write("s1", 50);
        cluster.run(2000);
        keys = primary.node().keys();
        cluster.crashTogether(List.of(newer, primary));
        cluster.run(1000);
        cluster.start(primary, true);
        // The primary accepts writes as long as no node is known to hold more data.
        cluster.run(5000);
        cluster.write(primary, 1);
        cluster.run(1000);
        cluster.start(older, false);
        cluster.run(20_000);
    }

    @Test
    void theLeaderWaitsForTheReplicaWithTheNewerData() {
        boolean acceptedWrites = cluster.acceptsWrites(primary);

        cluster.start(newer, false);
        cluster.run(10_000);

        assertThat(cluster.agents()).extracting(agent -> agent.node().keys()).containsOnly(keys);
        assertThat(cluster.acceptsWrites(newer)).isTrue();
        assertThat(acceptedWrites).as("the empty primary accepted writes").isFalse();
    }

    @Test
    void noTimeoutGivesUpTheNewerData() {
        assertThat(cluster.runUntil(() -> cluster.acceptsWrites(older), 90_000)).isFalse();
    }

    @Test
    void aRequestedFailoverEndsTheWait() {
        cluster.request(new PromotionRequest(ElectionKind.FAILOVER, "s1", Optional.empty(), 5000));

        assertThat(cluster.runUntil(() -> cluster.acceptsWrites(older), 5000)).isTrue();
    }
}
