package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.SyncGuard;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import io.slotkeeper.simulation.cluster.StagedGroups;
import io.slotkeeper.simulation.redis.ForeignData;
import io.slotkeeper.simulation.redis.Write;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The parameter of a test says whether the unrelated data has a history marker. */
class ForeignDataScenarioTest {

    private static final String GROUP = "jobs";

    private final StagedCluster cluster = StagedGroups.formed(2, GROUP, "shop");
    private final FakeAgent primary = cluster.primaryOf(GROUP);
    private final FakeAgent replica = cluster.replicasOf(GROUP).get(0);
    private final FakeAgent sibling = cluster.replicasOf(GROUP).get(1);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aForeignReplicaIsNeitherPromotedNorOverwritten(boolean marked) {
        ForeignData.sync(replica.node(), marked);
        cluster.redis().standalone().replicaOf(replica.node(), primary.node());
        cluster.crash(primary);
        cluster.run(70_000);

        assertServesOwnData(sibling);
        assertStaysUntilTheOperatorDecides(replica);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPrimaryThatHasSyncedFromAnotherServerIsReplaced(boolean marked) {
        ForeignData.sync(primary.node(), marked);
        cluster.run(5000);

        assertReplaced();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPrimaryThatGotForeignDataBetweenTwoProbesIsReplaced(boolean marked) {
        ForeignData.sync(primary.node(), marked);
        cluster.redis().standalone().replicaOfNoOne(primary.node());
        cluster.run(5000);

        assertReplaced();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aForcedFailoverWithoutANameDoesNotPromoteAForeignReplicaThatIsJoining(boolean marked) {
        cluster.crash(sibling);
        replica.stop();
        cluster.run(3000);
        ForeignData.sync(replica.node(), marked);
        cluster.redis().standalone().replicaOf(replica.node(), primary.node());
        primary.stop();
        cluster.isolate(primary);
        cluster.crash(primary);
        replica.restart();
        cluster.run(10_000);
        assertThat(cluster.log().state().membership().joining())
                .contains(replica.node().id());
        assertThat(status()).doesNotContain("failover jobs --force");

        cluster.request(new PromotionRequest(
                ElectionKind.FAILOVER, GROUP, Optional.empty(), 1000, false, Optional.empty(), true));
        cluster.run(5000);

        assertThat(cluster.primaryOf(GROUP)).as(cluster::trace).isEqualTo(primary);
    }

    /** The pause of a switchover changes the sync guard, and its rollback must not open that guard. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPrimaryThatGotForeignDataJustBeforeASwitchoverIsReplaced(boolean marked) {
        ForeignData.sync(primary.node(), marked);
        cluster.redis().standalone().replicaOfNoOne(primary.node());
        cluster.request(new PromotionRequest(ElectionKind.SWITCHOVER, GROUP, Optional.empty(), 1000));
        cluster.run(10_000);

        assertReplaced();
    }

    /** The guard is open while the primary serves a full sync or a backup. Its own sync takes longer than a probe. */
    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void aPrimaryThatWasMadeAReplicaWhileItsGuardWasOpenIsReplaced(boolean marked, boolean promotedAgain) {
        cluster.stopCoordinators();
        primary.node().setSyncGuard(SyncGuard.OPEN);
        primary.node().follow(NodeId.ofAddress("unrelated", 6379));
        cluster.run(200);
        // X        assertThat(primary.node().syncHeld).isTrue();

        ForeignData.sync(primary.node(), marked);
        if (promotedAgain) {
            cluster.redis().standalone().replicaOfNoOne(primary.node());
        }
        cluster.run(300);
        cluster.healNetwork();
        cluster.run(10_000);

        assertReplaced();
    }

    /** A pause, a fence and a lifted bar all leave this guard. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPrimaryThatGotForeignDataBehindAFencedGuardIsReplaced(boolean marked) {
        primary.node().setSyncGuard(SyncGuard.FENCED);
        ForeignData.sync(primary.node(), marked);
        cluster.redis().standalone().replicaOfNoOne(primary.node());
        cluster.run(5000);

        assertReplaced();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPrimaryThatGotForeignDataWhileItsAgentWasDownIsReplaced(boolean marked) {
        primary.stop();
        ForeignData.sync(primary.node(), marked);
        cluster.redis().standalone().replicaOfNoOne(primary.node());
        cluster.run(5000);
        primary.restart();
        cluster.run(5000);

        assertReplaced();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void foreignFilesOnEveryNodeAreServedOnlyOnRequest(boolean marked) {
        List<FakeAgent> all = List.of(primary, replica, sibling);
        cluster.crashTogether(all);
        all.forEach(agent -> ForeignData.replaceFiles(agent.node(), marked));
        all.forEach(agent -> cluster.start(agent, false));

        assertThat(cluster.runUntil(() -> cluster.acceptsWrites(primary), 70_000))
                .isFalse();
        assertThat(status()).contains("`slotkeeper failover jobs --to " + primary.name() + "`");

        keepPrimary();
        assertThat(cluster.acceptsWrites(primary)).as(cluster::trace).isTrue();
        assertThat(all).allMatch(agent -> agent.node().data == primary.node().data);
        assertThat(cluster.isReady()).isTrue();
    }

    @Test
    void aCopyOfAnotherGroupIsReplacedWithoutTheOperator() {
        cluster.write("shop", 5);
        replica.stop();
        cluster.redis()
                .standalone()
                .replicaOf(replica.node(), cluster.primaryOf("shop").node());
        cluster.run(2000);
        assertThat(replica.node().keys).isEqualTo(105);

        replica.restart();
        cluster.run(3000);

        assertThat(replica.node().data).isSameAs(primary.node().data);
    }

    @Test
    void aReplicaThatWasPromotedManuallyIsAttachedAgain() {
        promoteManually();
        cluster.write(primary, 1);
        cluster.run(3000);

        assertThat(replica.node().data).isSameAs(primary.node().data);
    }

    @Test
    void writesToAManuallyPromotedReplicaOutlastALaterSwitchover() {
        promoteManually();
        assertThat(cluster.write(replica, 7)).isTrue();
        cluster.write(primary, 1);
        cluster.run(3000);
        cluster.request(new PromotionRequest(ElectionKind.SWITCHOVER, GROUP, Optional.empty(), 1000));
        cluster.run(3000);

        assertThat(cluster.primaryOf(GROUP)).isEqualTo(sibling);
        assertThat(cluster.acceptsWrites(replica)).isFalse();
        assertThat(replica.node().keys).isEqualTo(107);
        assertThat(status()).contains("holds 107 keys", "holds 101 keys");
    }

    /** Breaks assumption G2: the node accepts writes until the leader fences it. */
    private void promoteManually() {
        cluster.dataInvariants().allowSplitBrain();
        cluster.redis().standalone().replicaOfNoOne(replica.node());
    }

    private void assertReplaced() {
        assertThat(cluster.primaryOf(GROUP)).as(cluster::trace).isNotEqualTo(primary);
        assertServesOwnData(cluster.primaryOf(GROUP));
        assertThat(List.of(replica, sibling)).noneMatch(agent -> Write.isForeign(agent.node().data));
        assertStaysUntilTheOperatorDecides(primary);
    }

    private void assertServesOwnData(FakeAgent agent) {
        assertThat(cluster.acceptsWrites(agent)).as(cluster::trace).isTrue();
        assertThat(agent.node().keys).isEqualTo(100);
    }

    private void assertStaysUntilTheOperatorDecides(FakeAgent foreign) {
        assertThat(Write.isForeign(foreign.node().data)).isTrue();
        assertThat(cluster.acceptsWrites(foreign)).isFalse();
        assertThat(status()).contains("does not come from group jobs", "holds 100 keys", "holds 100000 keys");

        keepPrimary();
        assertThat(foreign.node().keys).as(cluster::trace).isEqualTo(100);
    }

    private void keepPrimary() {
        cluster.request(new PromotionRequest(
                ElectionKind.FAILOVER,
                GROUP,
                Optional.of(cluster.primaryOf(GROUP).name()),
                1000));
        cluster.run(3000);
    }

    private String status() {
        return cluster.leader().loop().overview(cluster.now()).text();
    }
}
