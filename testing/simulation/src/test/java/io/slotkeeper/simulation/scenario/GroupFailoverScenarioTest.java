package io.slotkeeper.simulation.scenario;

import static io.slotkeeper.simulation.scenario.FlawFixture.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.raftlog.ElectionAborted;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.Reaction;
import io.slotkeeper.simulation.cluster.StagedCluster;
import io.slotkeeper.simulation.cluster.StagedGroups;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks failovers, switchovers and restarts in a group without cluster mode, under the loss checker. */
class GroupFailoverScenarioTest {
    private static final String GROUP = "mymaster";

    private final StagedCluster cluster = StagedGroups.formed(2, GROUP);
    private final FakeAgent first = cluster.agent("a1");
    private final FakeAgent second = cluster.agent("a2");
    private final FakeAgent third = cluster.agent("a3");

    GroupFailoverScenarioTest() {
        cluster.dataInvariants().begin();
    }

    @Test
    void afterACrashTheSiblingFollowsWithinMilliseconds() {
        cluster.crash(first);
        cluster.run(10);

        FakeAgent successor = cluster.primaryOf(GROUP);
        assertThat(cluster.write(successor, 1)).isTrue();
        assertThat(List.of(second, third)).allMatch(agent -> agent.node().keys == 101);
    }

    @Test
    void aFormerPrimaryRestartsAsAPrimaryAndBecomesAReplica() {
        cluster.crash(first);
        cluster.run(100);
        assertThat(cluster.write(GROUP, 1)).isTrue();

        cluster.start(first, false);
        assertThat(first.node().isPrimary()).isTrue();

        awaitAllHold(101);
        assertThat(first.node().isPrimary()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPrimaryThatRestartsAsAReplicaLosesNothing(boolean empty) {
        first.node().standalone().configuredPrimary = Optional.of(second.node());

        cluster.restartUnnoticed(first, empty);
        assertThat(first.node().isPrimary()).isFalse();

        awaitAllHold(100);
    }

    @Test
    void aPrimaryThatRestartsEmptyWithoutCoordinatorsWipesNoReplica() {
        cluster.stopCoordinators();
        cluster.restartUnnoticed(first, true);

        assertThat(cluster.runUntil(() -> cluster.acceptsWrites(first), 5000)).isFalse();
        cluster.healNetwork();

        awaitAllHold(100);
    }

    @Test
    void aNodeThatHasNotSyncedSinceItsStartGrantsNoPeerLease() {
        second.node().standalone().configuredPrimary = Optional.of(first.node());
        cluster.stopCoordinators();
        cluster.crash(second);
        first.node().syncHeld = true;

        cluster.start(second, true);

        assertThat(cluster.runUntil(() -> !cluster.acceptsWrites(first), 3000)).isTrue();
    }

    @Test
    void peerLeasesKeepThePrimaryWritableWithoutCoordinators() {
        cluster.stopCoordinators();

        assertThat(cluster.runUntil(() -> !cluster.acceptsWrites(first), 5000)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void afterAPowerLossTheNewestDiskWinsAlthoughItReturnsLast(boolean replicaOfLines) {
        if (replicaOfLines) {
            second.node().standalone().configuredPrimary = Optional.of(first.node());
            third.node().standalone().configuredPrimary = Optional.of(first.node());
        }
        cluster.agents().forEach(agent -> agent.node().disk.backUp(agent.node()));
        assertThat(cluster.write(GROUP, 1)).isTrue();
        cluster.run(1500);
        cluster.agents().forEach(FakeAgent::stop);
        cluster.crashTogether(List.of(first, second, third));
        first.node().disk.restore(first.node());
        second.node().disk.restore(second.node());

        for (FakeAgent agent : List.of(first, second, third)) {
            agent.restart();
            cluster.start(agent, false);
            cluster.run(2000);
        }

        awaitAllHold(101);
    }

    /** In a cluster, gossip would demote the old primary. */
    @Test
    void anOldPrimaryWhoseAgentDiesDuringASwitchoverAcceptsNoWrites() {
        beginSwitchover();
        first.stop();

        assertThat(cluster.runUntil(() -> cluster.acceptsWrites(first), 10_000)).isFalse();
        assertThat(cluster.acceptsWrites(second)).isTrue();

        first.restart();
        awaitAllHold(100);
    }

    @Test
    void anOldPrimaryThatMissedItsDemotionDoesNotOverwriteItsRestartedSuccessor() {
        second.node().standalone().configuredPrimary = Optional.of(first.node());
        third.node().link.frozen = true;
        beginSwitchover();
        first.stop();
        await(cluster, "the successor serves", () -> cluster.allActive() && cluster.acceptsWrites(second));
        assertThat(cluster.write(second, 1)).isTrue();
        cluster.run(1000);

        cluster.restartUnnoticed(second, false);
        third.node().link.frozen = false;
        first.restart();

        awaitAllHold(101);
    }

    /** The candidate is a primary then, and the old primary follows it, although nothing was promoted. */
    @Test
    void aSwitchoverIsAbortedIfBothNodesRestartInSwappedRoles() {
        first.node().standalone().configuredPrimary = Optional.of(second.node());
        second.scheduleReaction(CommandType.PROMOTE, Reaction.LOST);
        beginSwitchover();

        cluster.restartUnnoticed(second, true);
        cluster.restartUnnoticed(first, false);

        awaitAllHold(100);
        assertThat(cluster.consensus().records()).anyMatch(ElectionAborted.class::isInstance);
    }

    @Test
    void aFailoverWhoseCandidateRestartsWithoutAReplyReportsAPossibleLoss() {
        cluster.request(new PromotionRequest(ElectionKind.FAILOVER, GROUP, Optional.of("a2"), 1000));
        second.scheduleReaction(CommandType.PROMOTE, Reaction.LOST);
        await(
                cluster,
                "the promotion is sent",
                () -> !cluster.sent(AgentCommand.Promote.class).isEmpty());

        cluster.restartUnnoticed(second, false);

        awaitAllHold(100);
        assertThat(cluster.consensus().records())
                .anyMatch(record -> record instanceof ElectionAborted aborted
                        && aborted.text().contains("are lost"));
    }

    @Test
    void aChainedReplicaIsAttachedToThePrimaryAgain() {
        cluster.redis().standalone().replicaOf(third.node(), second.node());

        await(cluster, "the replica follows the primary", () -> third.node().follows(first.node()));
        assertThat(cluster.shard(GROUP).epoch()).isEqualTo(1);
    }

    private void beginSwitchover() {
        cluster.request(new PromotionRequest(ElectionKind.SWITCHOVER, GROUP, Optional.of("a2"), 1000));
        await(cluster, "writes are paused", () -> first.node().isPaused(cluster.nanos()));
    }

    /** Waits until the group serves, all nodes are in sync with this many keys, and no write is lost. */
    private void awaitAllHold(long keys) {
        await(cluster, "all nodes hold " + keys + " keys", () -> {
            FakeAgent primary = cluster.primaryOf(GROUP);
            return cluster.allActive()
                    && cluster.acceptsWrites(primary)
                    && cluster.agents().stream()
                            .map(FakeAgent::node)
                            .allMatch(node -> node.keys == keys
                                    && (node == primary.node() || (node.follows(primary.node()) && node.link.up)));
        });
        cluster.dataInvariants().checkEnd();
        assertThat(cluster.dataInvariants().checker().lost()).isZero();
    }

    @Test
    void aPrimaryThatRestartsEmptyAsAReplicaWaitsForASilentReplica() {
        first.node().standalone().configuredPrimary = Optional.of(second.node());
        cluster.hang(second, true);
        cluster.hang(third, true);
        cluster.restartUnnoticed(first, true);
        cluster.run(20_000);
        boolean servedEmpty = cluster.acceptsWrites(first);

        cluster.hang(second, false);
        cluster.hang(third, false);
        cluster.run(10_000);

        assertThat(servedEmpty).isFalse();
        assertThat(cluster.agents()).extracting(agent -> agent.node().keys()).containsOnly(100L);
    }
}
