package io.slotkeeper.simulation.scenario;

import static io.slotkeeper.simulation.scenario.FoundBySeedsScenarioTest.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.raftlog.ElectionAborted;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.Reaction;
import io.slotkeeper.simulation.cluster.StagedCluster;
import io.slotkeeper.simulation.redis.Write;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * The replica that is being promoted dies or is cut off. Simulator seeds found these cases. The invariants are checked
 * after every step.
 */
class LostCandidateScenarioTest {
    /**
     * The candidate was promoted after the old primary, so the order of elections alone would favour its data. That
     * data lacks all later writes.
     */
    @Test
    void theDataOfACandidateThatDiedWhenPromotedDoesNotWin() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent old = cluster.primaryOf("s1");
        FakeAgent candidate = cluster.replicasOf("s1").get(0);
        request(cluster, ElectionKind.SWITCHOVER, 1000);
        assertThat(cluster.runUntil(() -> candidate.node().role() == NodeRole.PRIMARY, 1000))
                .isTrue();
        cluster.run(5);
        cluster.crash(candidate);
        assertThat(cluster.runUntil(() -> cluster.write(old, 1), 10_000)).isTrue();
        cluster.run(400);
        assertThat(cluster.write(old, 50)).isTrue();
        Write newest = old.node().data;

        cluster.crash(old);
        cluster.start(old, false);
        cluster.start(candidate, false);
        cluster.run(10_000);

        assertThat(old.node().data).isEqualTo(newest);
        assertThat(candidate.node().data).isEqualTo(newest);
    }

    /**
     * The old primary has restarted and cannot record in its data that it continued as the primary. Only the log shows
     * that.
     */
    @Test
    void theDataOfACandidateThatReturnsAtOnceDoesNotWin() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent old = cluster.primaryOf("s1");
        FakeAgent candidate = cluster.replicasOf("s1").get(0);
        request(cluster, ElectionKind.SWITCHOVER, 1000);
        assertThat(cluster.runUntil(() -> candidate.node().role() == NodeRole.PRIMARY, 1000))
                .isTrue();
        cluster.run(5);
        cluster.crash(candidate);
        cluster.restartUnnoticed(old, false);
        assertThat(cluster.runUntil(
                        () -> cluster.effects(Effect.Propose.class)
                                .anyMatch(p -> p.record() instanceof ElectionAborted),
                        20_000))
                .isTrue();
        Write held = old.node().data;

        cluster.start(candidate, false);
        cluster.run(10_000);

        assertThat(Write.holds(cluster.primaryOf("s1").node().data, held)).isTrue();
        assertThat(cluster.primaryOf("s1")).isEqualTo(old);
    }

    @Test
    void writesThatACandidateAcknowledgedBeforeItDiedAreKept() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent old = cluster.primaryOf("s1");
        FakeAgent candidate = cluster.replicasOf("s1").get(0);
        cluster.coordinators().forEach(c -> cluster.network().cut(candidate.name(), c.name()));
        cluster.crash(old);
        assertThat(cluster.runUntil(() -> candidate.node().role() == NodeRole.PRIMARY, 100))
                .isTrue();
        assertThat(cluster.write(candidate, 5)).isTrue();
        cluster.crash(candidate);
        cluster.healNetwork();
        cluster.run(5000);
        cluster.start(old, false);
        cluster.start(candidate, false);

        assertThat(cluster.runUntil(cluster::isReady, 20_000)).isTrue();
        assertThat(cluster.primaryOf("s1")).isEqualTo(candidate);
        assertThat(candidate.node().keys()).isEqualTo(105);
        assertThat(cluster.log().records()).noneMatch(ElectionAborted.class::isInstance);
    }

    @Test
    void aSwitchoverWhoseNodesBothDieLeavesTheShardToTheThird() {
        StagedCluster cluster = StagedCluster.formed(1, 2);
        FakeAgent old = cluster.primaryOf("s1");
        FakeAgent candidate = cluster.replicasOf("s1").get(0);
        FakeAgent third = cluster.replicasOf("s1").get(1);
        candidate.scheduleReaction(CommandType.PROMOTE, Reaction.LOST);
        request(cluster, ElectionKind.SWITCHOVER, 1000);
        assertThat(cluster.runUntil(
                        () -> !cluster.sent(AgentCommand.Promote.class).isEmpty(), 100))
                .isTrue();
        cluster.changeLeader();
        cluster.crashTogether(List.of(old, candidate));

        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1") == third && cluster.allActive(), 10_000))
                .isTrue();
    }

    /**
     * The writes that the candidate accepted until its lease expired are lost, and the loss is reported. The old
     * primary keeps the writes that it accepts.
     */
    @Test
    void aCandidateThatIsCutOffWhenPromotedDoesNotWinItsSlotsBack() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent old = cluster.primaryOf("s1");
        FakeAgent candidate = cluster.replicasOf("s1").get(0);
        candidate.scheduleReaction(CommandType.PROMOTE, Reaction.DONE_BUT_REPLY_LOST);
        request(cluster, ElectionKind.SWITCHOVER, 1000);
        assertThat(cluster.runUntil(() -> candidate.node().role() == NodeRole.PRIMARY, 100))
                .isTrue();
        cluster.isolate(candidate);
        assertThat(cluster.write(candidate, 3)).isTrue();

        assertThat(cluster.runUntil(() -> cluster.write(old, 5), 10_000)).isTrue();
        assertThat(cluster.log().records())
                .anyMatch(record -> record instanceof ElectionAborted aborted
                        && aborted.code().equals("CANDIDATE_CUT_OFF"));
        long keys = old.node().keys();
        cluster.healNetwork();
        assertThat(cluster.runUntil(cluster::isReady, 20_000)).isTrue();
        assertThat(cluster.primaryOf("s1")).isEqualTo(old);
        assertThat(old.node().keys()).isEqualTo(keys);
    }
}
