package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.raftlog.HistoryEntry;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.Reaction;
import io.slotkeeper.simulation.cluster.StagedCluster;
import io.slotkeeper.simulation.redis.Release;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The candidate's host is lost during its election, and may never return. */
class SilentCandidateScenarioTest {
    private static final long SOON_MILLIS = 8000;

    private final StagedCluster cluster = StagedCluster.formed(1, 2);
    private final FakeAgent old = cluster.primaryOf("s1");
    private final FakeAgent candidate = cluster.replicasOf("s1").get(0);
    private final FakeAgent other = cluster.replicasOf("s1").get(1);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anotherReplicaTakesOver(boolean leaderChanges) {
        candidate.scheduleReaction(CommandType.PROMOTE, Reaction.LOST);
        cluster.crash(old);
        awaitPromoteCommand();
        loseHost(candidate);
        if (leaderChanges) {
            cluster.changeLeader();
        }

        awaitWritesAt(other);
        assertThat(other.node().keys()).isEqualTo(100);
        assertThat(codes()).contains("CANDIDATE_GONE");
    }

    @Test
    void theOldPrimaryResumesAndKeepsItsWritesIfThePromotionWentUnnoticed() {
        candidate.scheduleReaction(CommandType.PROMOTE, Reaction.DONE_BUT_REPLY_LOST);
        List.of(old, other).forEach(node -> cluster.network().cutBothWays(candidate.name(), node.name()));
        cluster.coordinators().forEach(each -> cluster.network().cut(candidate.name(), each.name()));
        request(ElectionKind.FAILOVER);
        assertThat(cluster.runUntil(() -> candidate.node().role() == NodeRole.PRIMARY, 1000))
                .isTrue();
        cluster.isolate(candidate);

        awaitWritesAt(old);
        assertThat(codes()).contains("CANDIDATE_CUT_OFF");
        assertThat(cluster.write(old, 7)).isTrue();

        cluster.healNetwork();
        assertThat(cluster.runUntil(cluster::isHealthy, 20_000))
                .as(cluster::trace)
                .isTrue();
        assertThat(cluster.primaryOf("s1").node().keys()).isEqualTo(107);
    }

    @Test
    void aPromotionThatAnotherReplicaHasFollowedCounts() {
        candidate.scheduleReaction(CommandType.PROMOTE, Reaction.DONE_BUT_REPLY_LOST);
        cluster.coordinators().forEach(each -> cluster.network().cut(candidate.name(), each.name()));
        cluster.crash(old);
        awaitPromoteCommand();
        cluster.run(100);
        assertThat(cluster.write(candidate, 7)).isTrue();
        loseHost(candidate);

        assertThat(cluster.runUntil(() -> codes().contains("NO_LEASE_TIMER"), SOON_MILLIS))
                .isTrue();
        assertThat(cluster.primaryOf("s1")).isEqualTo(candidate);
        FlawFixture.forceFailover(cluster);
        awaitWritesAt(other);
        assertThat(other.node().keys()).isEqualTo(107);
        assertThat(codes()).doesNotContain("CANDIDATE_GONE");
    }

    @Test
    void aReplicaThatHasFollowedTheCandidateAllAlongProvesNoPromotion() {
        other.node().follow(candidate.node().id());
        cluster.redis().release(Release.REDIS_7_2);
        other.node().receivesPrimaryFirst = true;
        other.scheduleReaction(CommandType.FOLLOW, Reaction.LOST);
        cluster.redis().gossipSoon();
        cluster.run(20);
        candidate.scheduleReaction(CommandType.PROMOTE, Reaction.LOST);
        cluster.crash(old);
        awaitPromoteCommand();
        cluster.coordinators().forEach(each -> cluster.network().cutBothWays(candidate.name(), each.name()));

        cluster.run(SOON_MILLIS);

        assertThat(other.node().follows(candidate.node())).isTrue();
        assertThat(cluster.isActive("s1", 2)).as(cluster::trace).isFalse();
    }

    @Test
    void aCandidateWhoseNodeAnswersIsNotAbandoned() {
        candidate.scheduleReaction(CommandType.PROMOTE, Reaction.LOST);
        cluster.crash(old);
        awaitPromoteCommand();
        candidate.stop();

        cluster.run(2 * SOON_MILLIS);
        assertThat(other.node().role()).isEqualTo(NodeRole.REPLICA);

        candidate.restart();
        awaitWritesAt(candidate);
    }

    @Test
    void aCandidateWithTheOnlyCopyOfTheDataIsWaitedFor() {
        cluster.crash(other);
        candidate.scheduleReaction(CommandType.PROMOTE, Reaction.LOST);
        cluster.restartUnnoticed(old, true);
        awaitPromoteCommand();
        cluster.isolate(candidate);

        assertThat(cluster.runUntil(() -> cluster.acceptsWrites(old), 30_000)).isFalse();

        cluster.healNetwork();
        awaitWritesAt(candidate);
        assertThat(candidate.node().keys()).isEqualTo(100);
    }

    @Test
    void aSwitchoverThatLosesBothNodesEndsInAFailover() {
        candidate.scheduleReaction(CommandType.PROMOTE, Reaction.LOST);
        request(ElectionKind.SWITCHOVER);
        awaitPromoteCommand();
        loseHost(candidate);
        loseHost(old);

        awaitWritesAt(other);
        assertThat(other.node().keys()).isEqualTo(100);
    }

    private void request(ElectionKind kind) {
        cluster.request(new PromotionRequest(kind, "s1", Optional.of(candidate.name()), 1000));
    }

    private void awaitPromoteCommand() {
        assertThat(cluster.runUntil(
                        () -> !cluster.sent(AgentCommand.Promote.class).isEmpty(), 4000))
                .isTrue();
        assertThat(cluster.sent(AgentCommand.Promote.class).get(0).agent()).isEqualTo(candidate.name());
        cluster.run(1);
    }

    private void loseHost(FakeAgent agent) {
        agent.stop();
        cluster.redis().crash(agent.node());
    }

    private void awaitWritesAt(FakeAgent agent) {
        assertThat(cluster.runUntil(
                        () -> cluster.allActive() && cluster.primaryOf("s1") == agent && cluster.acceptsWrites(agent),
                        SOON_MILLIS))
                .as(cluster::trace)
                .isTrue();
    }

    private List<String> codes() {
        return cluster.log().state().history().stream().map(HistoryEntry::code).toList();
    }
}
