package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import io.slotkeeper.simulation.cluster.StagedGroups;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** With default settings, neither a timeout nor a guess gives up data. Each shard has one replica, and its servers have AOFs. */
class DataBoundsScenarioTest {
    private static final String SHARD = "s1";
    private static final long LONG_WAIT_MILLIS = 60_000;

    private StagedCluster cluster;
    private FakeAgent primary;
    private FakeAgent replica;

    enum Mode {
        GROUP,
        CLUSTER
    }

    /** What happens between the last replicated write and the primary's crash. */
    enum Staleness {
        LINK_BROKEN,
        LEADER_CHANGED,
        REPLICA_FROZEN,
        REPLICA_CUT_OFF
    }

    /** What happens while a diverged node awaits the operator's decision. */
    enum Fault {
        PRIMARY_CUT_OFF,
        PRIMARY_RESTARTED,
        DIVERGED_NODE_RESTARTED,
        LEADER_CHANGED
    }

    @ParameterizedTest
    @CsvSource({
        "GROUP, LINK_BROKEN",
        "GROUP, LEADER_CHANGED",
        "GROUP, REPLICA_FROZEN",
        "GROUP, REPLICA_CUT_OFF",
        "CLUSTER, LINK_BROKEN",
        "CLUSTER, LEADER_CHANGED",
        "CLUSTER, REPLICA_FROZEN",
        "CLUSTER, REPLICA_CUT_OFF"
    })
    @Tag("full")
    void aStaleReplicaWaitsForThePrimary(Mode mode, Staleness staleness) {
        form(mode);
        breakLink();
        switch (staleness) {
            case REPLICA_FROZEN -> cluster.hang(replica, true);
            case REPLICA_CUT_OFF -> cluster.isolate(replica);
            default -> {}
        }
        write(primary, 50);
        cluster.run(10_000);

        cluster.crash(primary);
        cluster.hang(replica, false);
        cluster.healNetwork();
        if (staleness == Staleness.LEADER_CHANGED) {
            cluster.restartCoordinators();
        }

        assertThat(cluster.runUntil(() -> cluster.acceptsWrites(replica), LONG_WAIT_MILLIS))
                .as(cluster::trace)
                .isFalse();
        replica.node().link.authFails = false;
        cluster.start(primary, false);
        awaitAllHold(150);
    }

    @ParameterizedTest
    @EnumSource
    void theOperatorCanPromoteAStaleReplica(Mode mode) {
        form(mode);
        breakLink();
        write(primary, 50);
        cluster.run(10_000);
        cluster.crash(primary);
        cluster.run(5000);
        assertThat(status()).contains("lacks writes", "slotkeeper failover");

        cluster.request(new PromotionRequest(ElectionKind.FAILOVER, SHARD, Optional.empty(), 1000));

        await(() -> cluster.acceptsWrites(replica));
    }

    @ParameterizedTest
    @EnumSource
    void aRestartedPrimaryDoesNotWaitForAReplicaThatWasLostBeforeItsLastWrites(Mode mode) {
        form(mode);
        loseReplica();
        write(primary, 50);
        cluster.run(5000);

        cluster.restartUnnoticed(primary, false);

        await(() -> cluster.acceptsWrites(primary) && !primary.node().syncHeld);
        assertThat(primary.node().keys()).isEqualTo(150);
    }

    @ParameterizedTest
    @EnumSource
    void aPrimaryThatRestartsWithOlderDataStillWaitsForThatReplica(Mode mode) {
        form(mode);
        primary.node().disk.appendOnly(false);
        primary.node().disk.save(primary.node());
        write(primary, 20);
        loseReplica();
        write(primary, 50);
        cluster.run(5000);

        cluster.restartUnnoticed(primary, false);
        cluster.run(LONG_WAIT_MILLIS);
        cluster.healNetwork();
        replica.restart();
        cluster.start(replica, false);

        awaitAllHold(120);
    }

    @ParameterizedTest
    @EnumSource
    void aDivergedNodeKeepsItsWrites(Fault fault) {
        diverge();

        switch (fault) {
            case PRIMARY_CUT_OFF -> cluster.isolate(primary);
            case PRIMARY_RESTARTED -> cluster.crash(primary);
            case DIVERGED_NODE_RESTARTED -> cluster.restartUnnoticed(replica, false);
            case LEADER_CHANGED -> {
                cluster.isolate(primary);
                cluster.changeLeader();
            }
        }
        cluster.run(6000);
        cluster.healNetwork();
        if (fault == Fault.PRIMARY_RESTARTED) {
            cluster.start(primary, false);
        }
        cluster.run(LONG_WAIT_MILLIS);

        assertThat(replica.node().keys()).as(cluster::trace).isEqualTo(107);
        assertThat(primary.node().keys()).isEqualTo(150);
        assertThat(cluster.acceptsWrites(primary)).as(cluster::trace).isTrue();
        assertThat(status()).contains("holds 107 keys", "holds 150 keys");
    }

    @Test
    void aPrimaryNeedsNoPeerLeaseFromADivergedNodeUntilItHasRejoined() {
        diverge();
        cluster.isolate(primary);
        cluster.run(6000);
        assertThat(cluster.acceptsWrites(primary)).as(cluster::trace).isTrue();

        cluster.healNetwork();
        cluster.restartUnnoticed(replica, true);
        awaitAllHold(150);
        cluster.run(LONG_WAIT_MILLIS);
        cluster.isolate(primary);

        await(() -> cluster.acceptsWrites(replica));
        assertThat(cluster.acceptsWrites(primary)).isFalse();
    }

    @Test
    void onlyAForcedFailoverPromotesADivergedNodeWhosePrimaryIsLost() {
        diverge();
        cluster.crash(primary);
        cluster.run(5000);

        long refused = cluster.request(promoteReplica(false));
        await(() -> cluster.answer(refused).isPresent());
        assertThat(cluster.answer(refused).orElseThrow())
                .isInstanceOfSatisfying(
                        Result.Refused.class,
                        answer -> assertThat(answer.text()).contains("has diverged", "--force"));
        cluster.request(promoteReplica(true));

        await(() -> cluster.primaryOf(SHARD) == replica && cluster.acceptsWrites(replica));
        assertThat(replica.node().keys()).isEqualTo(107);
    }

    /** The primary's RDB has the jobs, and its replica has seen them deleted. */
    @ParameterizedTest
    @EnumSource
    void aDrainedQueueStaysEmptyWhenItsPrimaryRestartsWithOldJobs(Mode mode) {
        form(mode);
        primary.node().disk.appendOnly(false);
        primary.node().disk.save(primary.node());
        write(primary, -100);

        cluster.restartUnnoticed(primary, false);

        awaitAllHold(0);
    }

    private void form(Mode mode) {
        cluster = mode == Mode.GROUP ? StagedGroups.formed(1, SHARD) : StagedCluster.formed(1, 1);
        primary = cluster.primaryOf(SHARD);
        replica = cluster.replicasOf(SHARD).get(0);
        cluster.agents().forEach(agent -> agent.node().disk.appendOnly(true));
    }

    private void diverge() {
        form(Mode.GROUP);
        cluster.dataInvariants().allowSplitBrain();
        cluster.redis().standalone().replicaOfNoOne(replica.node());
        write(replica, 7);
        write(primary, 50);
    }

    private void breakLink() {
        replica.node().link.authFails = true;
        replica.node().link.disconnect();
    }

    private void loseReplica() {
        cluster.isolate(replica);
        replica.stop();
        cluster.crash(replica);
        cluster.run(5000);
    }

    /** Waits afterwards until the primary's agent has written a history marker. */
    private void write(FakeAgent agent, long keys) {
        assertThat(cluster.write(agent, keys)).isTrue();
        cluster.run(2000);
    }

    private PromotionRequest promoteReplica(boolean force) {
        return new PromotionRequest(
                ElectionKind.FAILOVER, SHARD, Optional.of(replica.name()), 1000, false, Optional.empty(), force);
    }

    private void awaitAllHold(long keys) {
        await(() -> cluster.isHealthy()
                && cluster.acceptsWrites(cluster.primaryOf(SHARD))
                && cluster.agents().stream().allMatch(agent -> agent.node().keys() == keys));
    }

    private void await(BooleanSupplier condition) {
        assertThat(cluster.runUntil(condition, 20_000)).as(cluster::trace).isTrue();
    }

    private String status() {
        return cluster.leader().loop().overview(cluster.now()).text();
    }
}
