package io.slotkeeper.core.candidate;

import static io.slotkeeper.core.diagnosis.Views.down;
import static io.slotkeeper.core.diagnosis.Views.following;
import static io.slotkeeper.core.diagnosis.Views.nodeState;
import static io.slotkeeper.core.diagnosis.Views.observed;
import static io.slotkeeper.core.diagnosis.Views.probedPrimary;
import static io.slotkeeper.core.diagnosis.Views.shard;
import static io.slotkeeper.core.diagnosis.Views.silent;
import static io.slotkeeper.core.diagnosis.Views.unkillable;
import static io.slotkeeper.core.diagnosis.Views.up;
import static io.slotkeeper.core.diagnosis.Views.with;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.diagnosis.Action;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardAnalyzer;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.diagnosis.Views;
import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.WriteObstacle;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class FailoverPlannerTest {
    private static final GuardContext NO_OBSTACLES = guards(OptionalLong.empty(), Set.of());
    private final FailoverPlanner planner = new FailoverPlanner(new FailoverSettings(1000, 100, 0.5, 250, false));

    @Test
    void aHealthyShardNeedsNoAction() {
        assertThat(decide(shard(up(1), up(2)), NO_OBSTACLES)).isInstanceOf(Decision.NoAction.class);
    }

    @Test
    void crashedPrimaryIsReplacedByTheReplicaFurthestAhead() {
        Decision.Promote promote = (Decision.Promote) decide(shard(down(1), at(2, 980), at(3, 990)), NO_OBSTACLES);

        assertThat(promote.candidate().id()).isEqualTo(Samples.id(3));
        assertThat(promote.estimatedLossBytes()).isEqualTo(10);
        assertThat(promote.finding().code().action()).isEqualTo(Action.PROMOTE);
    }

    /** The replica may be out of memory because it received the latest writes. */
    @Test
    void aReplicaThatRejectsWritesRanksLastOnlyIfThatLosesNoData() {
        ObservedNode full = Views.withWriteObstacle(at(2, 990), WriteObstacle.MEMORY_FULL);
        assertThat(ranking(shard(down(1), full, at(3, 980)), Map.of()).eligible())
                .startsWith(full);
        assertThat(ranking(shard(down(1), full, at(3, 990)), Map.of()).eligible())
                .hasSize(2)
                .endsWith(full);
        assertThat(ranking(shard(up(1), full, at(3, 980)), Map.of()).eligible())
                .hasSize(2)
                .endsWith(full);
    }

    /**
     * This happens with {@code repl-diskless-load flushdb} when the primary's host is lost during a full sync. The
     * primary's disk may still hold all data.
     */
    @Test
    void aLeaderWithoutAHeartbeatFromThePrimaryPromotesNoFlushedReplica() {
        ObservedNode withoutHeartbeat = Views.withoutDetails(
                Samples.node(1), Optional.empty(), false, true, Optional.of(false), Optional.empty());
        ObservedNode emptied = observed(2, ProcessState.UP, with(nodeState(2), "history", 0, 1));
        ObservedNode neverWrittenTo = observed(2, ProcessState.UP, with(nodeState(2), "history", 0, 0));

        assertThat(ranking(shard(withoutHeartbeat, emptied), Map.of()).exclusion(emptied))
                .contains(Exclusion.NOT_SYNCED);
        assertThat(ranking(shard(withoutHeartbeat, neverWrittenTo), Map.of()).exclusion(neverWrittenTo))
                .isEmpty();
    }

    @Test
    void aNewLeaderWaitsForAllReplicasUnlessOneHasAllData() {
        ObservedNode withoutHeartbeat = Views.withoutDetails(
                Samples.node(3), Optional.empty(), false, false, Optional.empty(), Optional.empty());

        assertThat(skip(shard(down(1), at(2, 990), withoutHeartbeat), NO_OBSTACLES))
                .isEqualTo(SkipReason.REPLICA_AWAITED);
        assertThat(decide(shard(down(1), at(2, 1000), withoutHeartbeat), NO_OBSTACLES))
                .isInstanceOf(Decision.Promote.class);
        assertThat(decide(shard(down(1), at(2, 990), silent(3, false)), NO_OBSTACLES))
                .isInstanceOf(Decision.Promote.class);
        assertThat(decide(shard(down(1), at(2, 990), down(3)), NO_OBSTACLES)).isInstanceOf(Decision.Promote.class);
    }

    @Test
    void equalOffsetsAreDecidedByZoneThenId() {
        ShardView view = shard(down(1), at(2, 990), at(3, 990));

        assertThat(ranking(view, Map.of("z0", 1)).eligible().get(0).id()).isEqualTo(Samples.id(3));
        assertThat(ranking(view, Map.of()).eligible().get(0).id()).isEqualTo(Samples.id(2));
    }

    @Test
    void shardGuardsBlockAFailover() {
        assertThat(skip(shard(ShardState.FAILING_OVER, down(1), up(2)), NO_OBSTACLES))
                .isEqualTo(SkipReason.ELECTION_OPEN);
        ShardView crashed = shard(down(1), up(2));
        assertThat(skip(crashed, guards(OptionalLong.of(999), Set.of()))).isEqualTo(SkipReason.MIN_INTERVAL);
        assertThat(decide(crashed, guards(OptionalLong.of(1000), Set.of()))).isInstanceOf(Decision.Promote.class);
        assertThat(decide(crashed, leader(1, 9999, false, 9999)))
                .as("the guards for silence do not apply to a refused connection")
                .isInstanceOf(Decision.Promote.class);
    }

    @Test
    void silenceGuardsBlockAFailover() {
        ShardView silence = shard(silent(1, false), observed(2, ProcessState.UP, following(2, 1, false, true)));

        assertThat(skip(silence, leader(0, 0, false, 0))).isEqualTo(SkipReason.LEADER_ISOLATED);
        assertThat(skip(silence, leader(1, 251, true, 0))).isEqualTo(SkipReason.LEADER_OVERLOADED);
        assertThat(skip(silence, leader(0.51, 250, true, 1))).isEqualTo(SkipReason.MASS_SILENCE);
        assertThat(skip(silence, leader(0.5, 250, true, 1))).isEqualTo(SkipReason.LEASE_NOT_OVER);
        assertThat(decide(silence, leader(1, 250, true, 0))).isInstanceOf(Decision.Promote.class);
        assertThat(skip(silence, guards(OptionalLong.of(999), Set.of()))).isEqualTo(SkipReason.MIN_INTERVAL);
    }

    @Test
    void partitionedPrimaryIsReplacedOnlyWhenThePolicySaysSo() {
        ShardView partition = shard(silent(1, false), probedPrimary(2, true));
        assertThat(skip(partition, NO_OBSTACLES)).isEqualTo(SkipReason.PARTITION_POLICY);

        FailoverPlanner permissive = new FailoverPlanner(planner.settings().withPromotePartitioned(true));
        assertThat(permissive.decide(partition, ShardAnalyzer.analyze(partition), NO_OBSTACLES))
                .isInstanceOf(Decision.Promote.class);
        Decision.Skip waiting =
                (Decision.Skip) permissive.decide(partition, ShardAnalyzer.analyze(partition), leader(0, 0, true, 1));
        assertThat(waiting.reason()).isEqualTo(SkipReason.LEASE_NOT_OVER);
    }

    @Test
    void hungPrimaryIsKilledFirstOrLeftAlone() {
        ObservedNode hung = observed(1, ProcessState.HUNG, nodeState(1));
        Decision.Promote promote = (Decision.Promote) decide(shard(hung, up(2)), NO_OBSTACLES);
        assertThat(promote.finding().code().action()).isEqualTo(Action.FENCE_AND_PROMOTE);

        assertThat(skip(shard(unkillable(hung), up(2)), NO_OBSTACLES)).isEqualTo(SkipReason.CANNOT_FENCE);
        assertThat(decide(shard(observed(1, ProcessState.BUSY, nodeState(1)), up(2)), NO_OBSTACLES))
                .isInstanceOf(Decision.NoAction.class);
    }

    @Test
    void skipsWhenNoReplicaIsEligible() {
        assertThat(skip(shard(down(1)), NO_OBSTACLES)).isEqualTo(SkipReason.NO_ELIGIBLE_REPLICA);
        assertThat(skip(shard(down(1), down(2)), NO_OBSTACLES)).isEqualTo(SkipReason.NO_ELIGIBLE_REPLICA);
        assertThat(skip(shard(down(1), at(2, 899)), NO_OBSTACLES)).isEqualTo(SkipReason.REPLICAS_LAG);
        assertThat(decide(shard(down(1), at(2, 900)), NO_OBSTACLES)).isInstanceOf(Decision.Promote.class);
    }

    @Test
    void reportsEveryExclusionReason() {
        assertThat(exclusion(silent(2, true))).isEqualTo(Exclusion.AGENT_SILENT);
        assertThat(exclusion(down(2))).isEqualTo(Exclusion.NOT_UP);
        assertThat(exclusion(observed(2, ProcessState.UP, Samples.primaryView(2))))
                .isEqualTo(Exclusion.NOT_A_REPLICA);
        assertThat(exclusion(observed(2, ProcessState.UP, following(2, 9, true, true))))
                .isEqualTo(Exclusion.FOLLOWS_ANOTHER);
        assertThat(exclusion(observed(2, ProcessState.UP, following(2, 1, true, false))))
                .isEqualTo(Exclusion.NOT_SYNCED);
        assertThat(exclusion(observed(2, ProcessState.UP, with(nodeState(2), "another", 0, 1))))
                .as("flushed for a full sync that did not complete")
                .isEqualTo(Exclusion.NOT_SYNCED);
        assertThat(exclusion(at(2, 899))).isEqualTo(Exclusion.LAGGING);
        ShardView view = shard(down(1), up(3));
        assertThat(new ReplicaRanking(view, 100, Map.of(), Map.of(Samples.id(3), Exclusion.DRAINED), false, "")
                        .exclusion(up(3)))
                .contains(Exclusion.DRAINED);
        assertThat(ranking(view, Map.of()).exclusion(up(3))).isEmpty();
    }

    @Test
    void aPauseBlocksEveryPromotionExceptOneThatSavesTheData() {
        GuardContext paused = new GuardContext(
                OptionalLong.empty(),
                new GuardContext.Leader(0, 0, true),
                GuardContext.Lease.OVER,
                Map.of(),
                Map.of(),
                true);
        assertThat(skip(shard(down(1), up(2)), paused)).isEqualTo(SkipReason.MAINTENANCE_PAUSE);
        assertThat(((Decision.Skip) decide(shard(down(1), up(2)), paused)).text())
                .contains("`slotkeeper failover s1`", "`slotkeeper resume`", "`slotkeeper resume --shard s1`");
        assertThat(decide(shard(up(1), up(2)), paused)).isInstanceOf(Decision.NoAction.class);
        ObservedNode emptied = observed(1, ProcessState.UP, with(nodeState(1), "another history", 0, 0));
        assertThat(decide(shard(emptied, up(2)), paused)).isInstanceOf(Decision.Promote.class);
    }

    private static ObservedNode at(int number, long offset) {
        return observed(number, ProcessState.UP, with(nodeState(number), "history", 50, offset));
    }

    private static Exclusion exclusion(ObservedNode replica) {
        return ranking(shard(down(1), replica), Map.of()).exclusion(replica).orElseThrow();
    }

    private static ReplicaRanking ranking(ShardView view, Map<String, Integer> zones) {
        return new ReplicaRanking(view, 100, zones, Map.of(), false, "");
    }

    private Decision decide(ShardView view, GuardContext guards) {
        return planner.decide(view, ShardAnalyzer.analyze(view), guards);
    }

    private SkipReason skip(ShardView view, GuardContext guards) {
        Decision.Skip skip = (Decision.Skip) decide(view, guards);
        assertThat(skip.text()).contains(skip.reason().text());
        return skip.reason();
    }

    private static GuardContext guards(OptionalLong since, Set<NodeId> failed) {
        Map<NodeId, Exclusion> excluded =
                failed.stream().collect(Collectors.toMap(Function.identity(), node -> Exclusion.FAILED_RECENTLY));
        return new GuardContext(
                since, new GuardContext.Leader(0.1, 0, true), GuardContext.Lease.OVER, Map.of(), excluded, false);
    }

    private static GuardContext leader(double silentHosts, long lag, boolean confirmed, long leaseLeft) {
        return new GuardContext(
                OptionalLong.empty(),
                new GuardContext.Leader(silentHosts, lag, confirmed),
                leaseLeft > 0 ? GuardContext.Lease.RUNNING : GuardContext.Lease.OVER,
                Map.of(),
                Map.of(),
                false);
    }
}
