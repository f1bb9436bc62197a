package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.ContactLoss;
import io.slotkeeper.core.raftlog.ElectionKind;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers that their own agents cannot reach. The simulator checks for split-brain and for lost confirmed writes. */
class HiddenServerScenarioTest {

    @ParameterizedTest(name = "standalone: {0}, {1}")
    @CsvSource({"false, REFUSED", "true, REFUSED", "false, NO_REPLY", "true, NO_REPLY"})
    void aHiddenPrimaryKeepsServing(boolean standalone, ContactLoss loss) {
        ConfirmedCluster shard = ConfirmedCluster.plain(standalone);
        shard.agent("a1").loseContact(loss);
        shard.run(10_000);

        assertThat(shard.primary()).isEqualTo("a1");
        assertThat(shard.isServing()).isTrue();
        assertThat(shard.findings()).containsExactly("NODE_HIDDEN");
        assertThat(shard.status().ready()).isTrue();
        assertThat(shard.cluster.map().downNodes()).isEmpty();
    }

    @ParameterizedTest(name = "standalone: {0}")
    @ValueSource(booleans = {false, true})
    void aHiddenPrimaryIsNotReplacedWhenItsHostLosesTheCoordinators(boolean standalone) {
        ConfirmedCluster shard = ConfirmedCluster.plain(standalone);
        shard.agent("a1").loseContact(ContactLoss.REFUSED);
        shard.run(1000);
        shard.cluster.isolateFromCoordinators(shard.agent("a1"));
        shard.run(5000);
        shard.request(ElectionKind.FAILOVER, Optional.empty(), Optional.empty(), false);
        shard.run(5000);

        assertThat(shard.codes()).doesNotContain("FAILOVER_REQUESTED");
        assertThat(shard.primary()).isEqualTo("a1");
    }

    @ParameterizedTest(name = "standalone: {0}, agent stopped: {1}")
    @CsvSource({"false, false", "true, false", "false, true", "true, true"})
    void replicationOverrulesFailedProbes(boolean standalone, boolean agentStopped) {
        ConfirmedCluster shard = ConfirmedCluster.plain(standalone);
        // A timer could not be renewed, and would stop the stream.
        shard.agent("a1").node().refusesTimers = true;
        shard.run(1000);
        shard.agent("a1").node().refusesConnections = true;
        shard.agent("a1").loseContact(ContactLoss.REFUSED);
        if (agentStopped) {
            shard.agent("a1").stop();
        }
        shard.run(10_000);

        assertThat(shard.primary()).isEqualTo("a1");
        assertThat(shard.isServing()).isTrue();
    }

    @ParameterizedTest(name = "standalone: {0}")
    @ValueSource(booleans = {false, true})
    void aHiddenPrimaryThatNoReplicaReachesIsNotReady(boolean standalone) {
        ConfirmedCluster shard = ConfirmedCluster.plain(standalone);
        shard.agent("a1").loseContact(ContactLoss.NO_REPLY);
        shard.cluster.network().cutBothWays("a1", "a2");
        shard.cluster.network().cutBothWays("a1", "a3");
        shard.run(4000);

        assertThat(shard.findings()).contains("WRITES_UNCONFIRMED", "NODE_HIDDEN");
        assertThat(shard.status().ready()).isFalse();
    }

    @ParameterizedTest(name = "standalone: {0}")
    @ValueSource(booleans = {false, true})
    void aCrashThatTheAgentCannotSeeIsConfirmedByOtherHosts(boolean standalone) {
        ConfirmedCluster shard = ConfirmedCluster.plain(standalone);
        shard.agent("a1").loseContact(ContactLoss.REFUSED);
        shard.crash("a1");
        shard.run(100);

        assertThat(shard.primary()).isNotEqualTo("a1");
        assertThat(shard.isServing()).isTrue();
    }

    @ParameterizedTest(name = "standalone: {0}, {1}")
    @CsvSource({"false, REFUSED", "true, REFUSED", "false, NO_REPLY", "true, NO_REPLY"})
    void aHiddenReplicaMayHaveConfirmedWrites(boolean standalone, ContactLoss loss) {
        ConfirmedCluster shard = ConfirmedCluster.plain(standalone);
        shard.agent("a2").loseContact(loss);
        shard.awaitAcks(1);
        shard.run(1000);
        shard.stall("a3", true);
        shard.run(400);
        shard.crash("a1");
        shard.run(8000);

        assertThat(shard.isServing()).isFalse();

        shard.agent("a2").loseContact(ContactLoss.NONE);
        shard.awaitPrimary("a2");
    }
}
