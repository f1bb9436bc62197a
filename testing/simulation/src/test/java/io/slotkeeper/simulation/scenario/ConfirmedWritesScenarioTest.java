package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.core.record.ElectionKind;
import java.util.Optional;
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
}
