package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.core.protocol.ContactLoss;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.simulation.cluster.FakeAgent;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Failovers under {@code write-safety confirmed}, in clusters and in groups. */
class ConfirmedWritesScenarioTest {
    @ParameterizedTest(name = "standalone: {0}")
    @ValueSource(booleans = {false, true})
    void memberIsPromotedAtOnceAlthoughTheOtherHasFailedToo(boolean standalone) {
        ConfirmedCluster shard = ConfirmedCluster.plain(standalone);
        shard.stall("a2", true);
        shard.run(200);
        shard.cluster.redis().crash(shard.agent("a3").node());
        shard.crash("a1");
        shard.run(1000);

        assertThat(shard.primary()).isEqualTo("a2");
        assertThat(shard.isServing()).isTrue();
    }

    @ParameterizedTest(name = "standalone: {0}")
    @ValueSource(booleans = {false, true})
    void failoverContinuesWhenTheSilentReplicaReturns(boolean standalone) {
        ConfirmedCluster shard = ConfirmedCluster.plain(standalone);
        shard.cluster.isolateFromCoordinators(shard.agent("a3"));
        shard.awaitAcks(1);
        shard.stall("a2", true);
        shard.run(200);
        shard.crash("a1");
        shard.run(8000);
        assertThat(shard.isServing()).isFalse();

        shard.cluster.healNetwork();
        shard.awaitPrimary("a3");
    }

    @ParameterizedTest(name = "standalone: {0}")
    @ValueSource(booleans = {false, true})
    void onlyForceGivesUpConfirmedWrites(boolean standalone) {
        ConfirmedCluster shard = ConfirmedCluster.plain(standalone);
        shard.stall("a2", true);
        shard.awaitAcks(1);
        shard.run(200);
        shard.cluster.redis().crash(shard.agent("a3").node());
        shard.crash("a1");
        shard.run(3000);
        shard.request(ElectionKind.FAILOVER, Optional.empty(), Optional.empty(), false);
        shard.run(3000);
        assertThat(shard.isServing()).isFalse();
        assertThat(shard.codes()).contains("CONFIRMED_WRITES_AT_RISK");

        shard.request(ElectionKind.FAILOVER, Optional.empty(), Optional.empty(), true);
        assertThatThrownBy(() -> shard.run(3000)).hasMessageStartingWith("a confirmed write is lost: a2 serves");
        assertThat(shard.codes()).contains("FAILOVER_FORCED");
    }

    @ParameterizedTest(name = "standalone: {0}")
    @ValueSource(booleans = {false, true})
    void shardWaitsAfterAllNodesRestartAndForceKeepsTheirData(boolean standalone) {
        ConfirmedCluster shard = ConfirmedCluster.plain(standalone);
        shard.cluster.agents().forEach(agent -> shard.cluster.redis().crash(agent.node()));
        shard.cluster.agents().forEach(agent -> shard.cluster.start(agent, false));
        shard.run(5000);
        assertThat(shard.isServing()).isFalse();

        shard.request(ElectionKind.FAILOVER, Optional.empty(), Optional.empty(), true);
        FlawFixture.await(shard.cluster, "the shard serves", shard::isServing);
        shard.awaitAcks(2);
    }

    @ParameterizedTest(name = "standalone: {0}")
    @ValueSource(booleans = {false, true})
    void shardIsNotReadyWhileNoReplicaKeepsUp(boolean standalone) {
        ConfirmedCluster shard = ConfirmedCluster.plain(standalone);
        shard.stall("a2", true);
        shard.run(3000);
        assertThat(shard.status().ready()).isTrue();

        shard.stall("a3", true);
        shard.run(3000);
        assertThat(shard.status().ready()).isFalse();
        assertThat(shard.findings()).contains("WRITES_UNCONFIRMED");
        assertThat(shard.status().text()).contains("slotkeeper failover " + shard.shard);

        shard.request(ElectionKind.FAILOVER, Optional.empty(), Optional.empty(), false);
        shard.awaitPrimary("a3");
    }

    @ParameterizedTest(name = "standalone: {0}")
    @ValueSource(booleans = {false, true})
    void readinessFollowsThePrimaryWhileItsAgentIsDown(boolean standalone) {
        ConfirmedCluster shard = ConfirmedCluster.plain(standalone);
        shard.agent("a1").stop();
        shard.agent("a2").stop();
        shard.run(4000);
        assertThat(shard.status().ready()).isTrue();

        shard.crash("a2");
        shard.run(2000);
        assertThat(shard.findings()).contains("WRITES_UNCONFIRMED");

        shard.agent("a1").node().fenced = true;
        shard.run(1000);
        assertThat(shard.status().ready()).isFalse();
        assertThat(shard.status().text()).contains("is fenced");
    }

    @ParameterizedTest(name = "standalone: {0}")
    @ValueSource(booleans = {false, true})
    void aDivergedReplicaLeavesTheSetAndIsNotPromoted(boolean standalone) {
        ConfirmedCluster shard = ConfirmedCluster.plain(standalone);
        FakeAgent diverged = shard.agent("a2");
        diverged.reportCondition(
                new NodeCondition("a2", diverged.identity().instance(), new TreeMap<>()).withStream(0, 1));
        shard.awaitAcks(1);
        assertThat(shard.findings()).contains("REPLICA_DIVERGED");

        shard.crash("a1");
        shard.awaitPrimary("a3");
    }

    @Test
    void aSilentReplicaDoesNotExplainAwayAForeignOne() {
        ConfirmedCluster shard =
                new ConfirmedCluster(true, 2, new ConfirmedSetup("", 0, 200, true, true, false), Set.of());

        shard.agent("a3").stop();
        shard.cluster.redis().crash(shard.agent("a3").node());
        shard.run(10_000);

        assertThat(shard.cluster.consensus().state().checkpoint(shard.shard))
                .hasValueSatisfying(
                        checkpoint -> assertThat(checkpoint.foreignReplicas()).isOne());
    }

    @ParameterizedTest(name = "cut off for {0} ms")
    @ValueSource(ints = {800, 900, 1000, 1100, 1300})
    void aLeaseDoesNotLiftTheBootFenceOfAProcessThatTheAgentHasNotSeen(int millis) {
        ConfirmedCluster shard = ConfirmedCluster.plain(false);
        FakeAgent primary = shard.agent("a1");
        primary.loseContact(ContactLoss.NO_REPLY);
        shard.cluster.isolate(primary);
        shard.cluster.redis().crash(primary.node());
        shard.cluster.redis().start(primary.node(), true);
        shard.run(millis);
        shard.cluster.healNetwork();
        shard.run(2000);

        primary.loseContact(ContactLoss.NONE);
        shard.run(5000);

        assertThat(shard.primary()).isNotEqualTo("a1");
    }
}
