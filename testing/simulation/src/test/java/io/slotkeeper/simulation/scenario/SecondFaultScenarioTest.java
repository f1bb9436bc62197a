package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.simulation.cluster.FakeAgent;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A primary fails after another fault, under {@code write-safety confirmed}. The parameter says whether the shard is a group. */
class SecondFaultScenarioTest {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLongLostReplicaDoesNotBlockAFailover(boolean standalone) {
        ConfirmedCluster shard = withLostHost(standalone, "a3");

        shard.crash("a1");

        shard.awaitPrimary("a2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLongLostFormerPrimaryDoesNotBlockAFailover(boolean standalone) {
        ConfirmedCluster shard = withLostHost(standalone, "a1");
        shard.run(10_000);
        String second = shard.primary();

        shard.crash(second);

        shard.awaitPrimary(second.equals("a2") ? "a3" : "a2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBarredReplicaThatReturnsCannotStandInForAMember(boolean standalone) {
        ConfirmedCluster shard = withLostHost(standalone, "a3");
        shard.agent("a3").stop();
        shard.cluster.healNetwork();
        shard.stall("a2", true);
        shard.run(200);
        assertThat(shard.agent("a3").node().link.up).isFalse();

        shard.crash("a1");
        shard.stall("a2", false);

        shard.awaitPrimary("a2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBarredReplicaJoinsAgain(boolean standalone) {
        ConfirmedCluster shard = withLostHost(standalone, "a3");

        shard.cluster.healNetwork();

        shard.awaitAcks(2);
        assertThat(shard.agent("a1").node().barred).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theBarLetsAMemberSyncAgain(boolean standalone) {
        ConfirmedCluster shard = withLostHost(standalone, "a3");

        shard.cluster.restartUnnoticed(shard.agent("a2"), true);
        shard.run(15_000);
        shard.crash("a1");

        shard.awaitPrimary("a2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSwitchoverWorksWhileAReplicaIsBarred(boolean standalone) {
        ConfirmedCluster shard = withLostHost(standalone, "a3");

        shard.request(ElectionKind.SWITCHOVER, Optional.empty(), Optional.empty(), false);

        shard.awaitPrimary("a2");
        FlawFixture.await(shard.cluster, "a1 is in sync", shard.agent("a1").node()::isSynced);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNewPrimaryThatFailsAtOnceIsReplacedByTheThirdServer(boolean standalone) {
        ConfirmedCluster shard = ConfirmedCluster.plain(standalone);
        shard.crash("a1");
        shard.cluster.time().runUntil(() -> !shard.primary().equals("a1"), 1000);
        String second = shard.primary();

        shard.crash(second);
        shard.run(300);
        for (FakeAgent down : List.of(shard.agent("a1"), shard.agent(second))) {
            shard.cluster.start(down, false);
        }

        shard.awaitPrimary(second.equals("a2") ? "a3" : "a2");
        assertThat(shard.codes()).doesNotContain("FAILOVER_FORCED");
    }

    private static ConfirmedCluster withLostHost(boolean standalone, String name) {
        ConfirmedCluster shard = ConfirmedCluster.plain(standalone);
        shard.cluster.isolate(shard.agent(name));
        shard.run(10_000);
        return shard;
    }
}
