package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.options.ForeignChangePolicy;
import io.slotkeeper.core.overview.ShardStatus;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import io.slotkeeper.simulation.redis.FakeNode;
import io.slotkeeper.simulation.redis.Release;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Slots 0-9 migrate from s1 to s2, while the replica of s2 replicates but receives no gossip. */
class OutdatedViewScenarioTest {
    private static final SlotSet MIGRATED = SlotSet.parse("0-9");

    private final StagedCluster cluster = StagedCluster.formed(ControlOptions.of(new ClusterSettings(3, 1))
            .withPolicies(new PoliciesBuilder().with(ForeignChangePolicy.ADOPT).build()));
    private final FakeAgent primary = cluster.primaryOf("s2");
    private final FakeAgent replica = cluster.replicasOf("s2").get(0);
    private final SlotSet allSlots = primary.node().slots().union(MIGRATED);

    @BeforeEach
    void migrateUnnoticed() {
        cluster.redis().release(Release.VALKEY);
        cluster.redis().gossipEvery(100_000);
        cluster.run(500);
        cutClusterBus();
        cluster.redis().commands().moveSlots(cluster.primaryOf("s1").node(), primary.node(), MIGRATED);
        assertThat(cluster.runUntil(() -> slotsInMap().equals(allSlots), 6000)).isTrue();
    }

    @Test
    void theStatusWarnsUntilTheReplicaHasLearnedTheOwner() {
        assertThat(warnings()).isEmpty();

        assertThat(cluster.runUntil(() -> warnings().contains("REPLICA_VIEW_OUTDATED"), 11_000))
                .isTrue();

        assertThat(cluster.runUntil(() -> warnings().isEmpty(), 20_000)).isTrue();
        assertThat(cluster.redis().slotsOfPrimary(replica.node())).isEqualTo(allSlots);
    }

    @Test
    void aSwitchoverIsRolledBack() {
        long request = cluster.request(new PromotionRequest(ElectionKind.SWITCHOVER, "s2", Optional.empty(), 2000));
        cluster.run(5000);

        assertThat(cluster.answer(request)).isPresent();
        assertThat(cluster.sent(AgentCommand.Promote.class)).isNotEmpty();
        assertThat(cluster.primaryOf("s2")).isSameAs(primary);
        assertThat(cluster.redis().acceptsWrites(primary.node())).isTrue();
        assertThat(primary.node().slots()).isEqualTo(allSlots);
    }

    @Test
    void aSwitchoverPausesNoWritesOnceTheReplicaReportsTheBrokenLink() {
        cluster.request(new MaintenanceRequest.Pause("s2", 60_000, ""));
        cluster.run(16_000);

        long request = cluster.request(new PromotionRequest(ElectionKind.SWITCHOVER, "s2", Optional.empty(), 2000));
        cluster.run(100);

        assertThat(cluster.answer(request).orElseThrow())
                .isInstanceOfSatisfying(
                        Result.Refused.class,
                        refused -> assertThat(refused.text()).contains("no cluster bus link to its primary"));
        assertThat(cluster.sent(AgentCommand.PauseWrites.class)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS_7_0", "REDIS_8", "VALKEY"})
    void theSuccessorGetsTheSlotsWhileTheFormerPrimaryIsDown(Release release) {
        cluster.redis().release(release);

        cluster.crash(primary);

        assertThat(cluster.runUntil(() -> replica.node().slots().equals(allSlots), 5000))
                .isTrue();
        assertThat(cluster.primaryOf("s2")).isSameAs(replica);
    }

    /** The slot map is outdated as well: the slots have left the shard again, and a claim would delete their keys. */
    @Test
    void theSuccessorLeavesSlotsAloneThatAnotherShardOwns() {
        FakeNode owner = cluster.primaryOf("s3").node();
        cluster.redis().commands().moveSlots(primary.node(), owner, MIGRATED);

        cluster.crash(primary);
        cluster.run(20_000);

        assertThat(cluster.primaryOf("s2")).isSameAs(replica);
        assertThat(owner.slots().intersect(MIGRATED)).isEqualTo(MIGRATED);
        assertThat(replica.node().slots()).isEqualTo(allSlots.minus(MIGRATED));
    }

    private void cutClusterBus() {
        cluster.redis().nodes().stream()
                .filter(other -> !other.equals(replica.node()))
                .forEach(other -> cluster.redis().commands().blackHole(replica.node(), other));
    }

    private SlotSet slotsInMap() {
        return cluster.log().state().map().shard("s2").orElseThrow().slots();
    }

    private List<String> warnings() {
        return cluster.leader().loop().overview(cluster.leader().now()).warnings().stream()
                .map(ShardStatus.Finding::code)
                .toList();
    }
}
