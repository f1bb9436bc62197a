package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.simulation.redis.FakeNode;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Restarts of all nodes under {@code write-safety confirmed}. The parameter says whether the shard is a group. */
class RestartProofScenarioTest {
    private ConfirmedCluster shard;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOrderlyRestartNeedsNoOperator(boolean standalone) {
        shard = ConfirmedCluster.plain(standalone);

        shard.restartAll(this::shutDown);
        shard.restartAll(this::shutDown);

        shard.awaitServing();
        shard.awaitAcks(2);
        assertThat(shard.primary()).isEqualTo("a1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOrderlyRestartDoesNotCoverAnEarlierCrash(boolean standalone) {
        shard = ConfirmedCluster.plain(standalone);

        shard.restartAll(this::crash);
        shard.restartAll(this::shutDown);
        shard.run(10_000);

        assertThat(shard.isServing()).isFalse();
        assertThat(shard.status().text()).contains("waiting brings nothing back");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void fsyncAlwaysNeedsNoOperator(boolean standalone) {
        syncEveryWrite(standalone);

        shard.restartAll(this::crash);

        shard.awaitServing();
        shard.awaitAcks(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCompleteReplicaReplacesAPrimaryThatHasLostItsDisk(boolean standalone) {
        syncEveryWrite(standalone);

        shard.cluster.agents().forEach(agent -> crash(agent.node()));
        shard.cluster
                .agents()
                .forEach(agent -> shard.cluster.start(agent, agent.name().equals("a1")));

        shard.awaitServing();
        shard.run(1000);
        assertThat(shard.primary()).isNotEqualTo("a1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theShardNamesTheNodeThatItWaitsFor(boolean standalone) {
        syncEveryWrite(standalone);
        shard.cluster.agents().forEach(agent -> crash(agent.node()));
        shard.cluster.start(shard.agent("a1"), false);
        shard.cluster.start(shard.agent("a2"), false);
        shard.run(10_000);
        assertThat(shard.isServing()).isFalse();
        assertThat(shard.status().text()).containsPattern("waits for \\S+ \\(a3\\)");

        shard.cluster.start(shard.agent("a3"), false);

        shard.awaitServing();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void uncleanRecoveryKeepsTheLongestAofAndRecordsThat(boolean standalone) {
        shard = new ConfirmedCluster(standalone, 2, new ConfirmedSetup("", 0, 200, true, false, false, true), Set.of());
        shard.cluster.write(shard.shard, 1);
        shard.cluster.agents().forEach(agent -> crash(agent.node()));
        loseLastWrite("a1");
        loseLastWrite("a2");
        shard.cluster.agents().forEach(agent -> shard.cluster.start(agent, false));

        shard.awaitPrimary("a3");
        assertThat(shard.codes()).contains("UNCLEAN_RECOVERY");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void forceKeepsThePrimaryIfTheReplicasThatArePresentHaveLess(boolean standalone) {
        shard = ConfirmedCluster.plain(standalone);
        shard.cluster.write(shard.shard, 1);
        shard.cluster.agents().forEach(agent -> crash(agent.node()));
        loseLastWrite("a2");
        shard.cluster.start(shard.agent("a1"), false);
        shard.cluster.start(shard.agent("a2"), false);
        shard.run(5000);

        shard.request(ElectionKind.FAILOVER, Optional.empty(), Optional.empty(), true);

        shard.awaitPrimary("a1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void filesThatAreOlderThanTheAgentHasSeenAreNoProof(boolean standalone) {
        syncEveryWrite(standalone);
        shard.cluster.agents().forEach(agent -> agent.node().disk.backUp(agent.node()));
        shard.run(3000);

        shard.restartAll(node -> {
            crash(node);
            node.disk.restore(node);
            node.disk.syncEveryWrite();
        });
        shard.run(10_000);

        assertThat(shard.isServing()).isFalse();
    }

    /** As when Kubernetes stops all pods: the new primary has not written a marker of its own yet. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOrderlyRestartRightAfterASwitchoverNeedsNoOperator(boolean standalone) {
        shard = ConfirmedCluster.plain(standalone);
        shard.request(ElectionKind.SWITCHOVER, Optional.of("a2"), Optional.empty(), false);
        shard.cluster.time().runUntil(() -> shard.primary().equals("a2"), 1000);
        shard.run(50);

        shard.restartAll(this::shutDown);

        shard.awaitServing();
    }

    private void syncEveryWrite(boolean standalone) {
        shard = ConfirmedCluster.plain(standalone);
        shard.cluster.agents().forEach(agent -> agent.node().disk.syncEveryWrite());
        shard.run(2000);
    }

    private void loseLastWrite(String name) {
        FakeNode node = shard.agent(name).node();
        node.disk.loseUnsyncedWrites(node, 1);
    }

    private void crash(FakeNode node) {
        shard.cluster.redis().crash(node);
    }

    private void shutDown(FakeNode node) {
        node.disk.saveForShutdown(node);
        crash(node);
    }
}
