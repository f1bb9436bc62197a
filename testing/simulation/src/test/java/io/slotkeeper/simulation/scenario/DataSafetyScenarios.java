package io.slotkeeper.simulation.scenario;

import static io.slotkeeper.simulation.scenario.FlawFixture.SHARD;
import static io.slotkeeper.simulation.scenario.FlawFixture.await;
import static io.slotkeeper.simulation.scenario.FlawFixture.awaitPrimary;
import static io.slotkeeper.simulation.scenario.FlawFixture.awaitSent;
import static io.slotkeeper.simulation.scenario.FlawFixture.replica;
import static io.slotkeeper.simulation.scenario.FlawFixture.settle;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.safety.ReplicationHistory;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import io.slotkeeper.simulation.redis.FakeNode;
import java.util.List;

/** Scenarios of {@link FlawTest} in which acknowledged writes are at risk: restarts, broken replication and slot migrations. */
final class DataSafetyScenarios {
    /** The slots that {@link OperationHelpers#request} migrates. */
    private static final SlotSet MIGRATED_SLOTS = SlotSet.parse("0-9");

    private DataSafetyScenarios() {}

    /** The replica reconnects at once and asks the empty primary for a full sync. */
    static void primaryRestartsEmpty(FlawFixture fixture) {
        StagedCluster cluster = fixture.staged(1, 1);
        FakeAgent replica = replica(cluster);
        assertThat(cluster.write(SHARD, 10)).isTrue();

        cluster.restartUnnoticed(cluster.primaryOf(SHARD), true);

        awaitPrimary(cluster, replica);
        checkLosses(cluster);
    }

    /** The backup has more keys than the replica's newer data, and both nodes restart. Only the replication history tells which data is newer. */
    static void shardRestartsWithOldBackupOnPrimary(FlawFixture fixture) {
        StagedCluster cluster = fixture.staged(1, 1);
        FakeAgent primary = cluster.primaryOf(SHARD);
        FakeAgent replica = replica(cluster);
        primary.node().disk.backUp(primary.node());
        ReplicationHistory ofBackup = primary.node().history;
        assertThat(cluster.redis().flush(primary.node())).isTrue();
        await(
                cluster,
                "the replica has a newer history",
                () -> !replica.node().history.equals(ofBackup));

        cluster.crashTogether(List.of(primary, replica));
        // Otherwise the leader remembers that the agents used to report the history, and waits for it.
        cluster.restartCoordinators();
        primary.node().disk.restore(primary.node());
        cluster.start(primary, false);
        cluster.start(replica, false);

        checkLosses(cluster);
        assertThat(cluster.primaryOf(SHARD)).isEqualTo(replica);
    }

    /** The leader is paused while its Promote command is in flight, so only the candidate's agent can notice the restart. */
    static void candidateRestartsEmptyBeforePromotion(FlawFixture fixture) {
        StagedCluster cluster = fixture.staged(1, 1);
        FakeAgent primary = cluster.primaryOf(SHARD);
        FakeAgent candidate = replica(cluster);
        assertThat(cluster.write(primary, 10)).isTrue();
        settle(cluster);
        cluster.crash(primary);
        awaitSent(cluster, AgentCommand.Promote.class);

        cluster.leader().process().pause(50);
        cluster.restartUnnoticed(candidate, true);
        settle(cluster);
        if (!cluster.acceptsWrites(candidate)) {
            // The shard is down, so the operator starts the old primary.
            cluster.start(primary, false);
        }

        checkLosses(cluster);
    }

    /**
     * The primary takes a higher config epoch, and crashes after its agent has reported that but before gossip has spread it. Its claim
     * outranks that of its successor when it returns, and the leader cannot reach it to resolve that.
     */
    static void formerPrimaryReturnsWithUnseenConfigEpoch(FlawFixture fixture) {
        StagedCluster cluster = fixture.staged(1, 1);
        FakeAgent former = cluster.primaryOf(SHARD);
        FakeAgent successor = replica(cluster);
        former.node().currentEpoch = successor.node().currentEpoch + 5;
        former.node().configEpoch = former.node().currentEpoch;
        cluster.bus().report(former);
        cluster.crash(former);
        awaitPrimary(cluster, successor);
        assertThat(cluster.write(successor, 10)).isTrue();

        cluster.isolateFromCoordinators(former);
        cluster.start(former, false);
        settle(cluster);

        assertThat(successor.node().isPrimary())
                .as("the successor is still a primary")
                .isTrue();
        cluster.healNetwork();
        checkLosses(cluster);
    }

    /** The replica is up but receives nothing. The operator can only fix that if the status reports it. */
    static void replicaCannotAuthenticate(FlawFixture fixture) {
        StagedCluster cluster = fixture.staged(1, 1);
        FakeNode replica = replica(cluster).node();

        replica.link.authFails = true;
        replica.link.disconnect();

        await(
                cluster,
                "the status reports the broken link",
                () -> cluster.leader()
                        .loop()
                        .overview(cluster.now())
                        .text()
                        .contains("has received no replication data"));
    }

    /** The target crashes as soon as it owns the slots. Its replica lags, and is promoted before the source deletes its leftover keys. */
    static void migrationTargetCrashesAheadOfItsReplica(FlawFixture fixture) {
        StagedCluster cluster = fixture.staged(2, 1);
        FakeAgent target = cluster.primaryOf("s2");
        cluster.redis().lag(500_000);
        Operation migration = migrateSlotsTo(cluster, "s2");
        await(cluster, "the target owns the slots", () -> target.node().slots().containsAll(MIGRATED_SLOTS));

        cluster.crash(target);

        assertThat(OperationHelpers.awaitEnd(cluster, migration)).isEqualTo(OperationState.DONE);
    }

    /** The target has reached maxmemory, and would evict keys to make room for the migrated ones. */
    static void migrationTargetIsOutOfMemory(FlawFixture fixture) {
        StagedCluster cluster = fixture.staged(2, 1);
        cluster.primaryOf("s2").node().memoryFull = true;

        migrateSlotsTo(cluster, "s2");
        await(
                cluster,
                "the migration starts",
                () -> !cluster.sent(SlotCommand.CopySlots.class).isEmpty());
        settle(cluster);

        assertThat(cluster.shard(SHARD).slots().containsAll(MIGRATED_SLOTS)).isTrue();
    }

    private static Operation migrateSlotsTo(StagedCluster cluster, String shard) {
        return OperationHelpers.accepted(cluster, OperationHelpers.request(OperationKind.MOVE, shard));
    }

    /** Waits until the shard has recovered, and then has the loss checker compare its data with the acknowledged writes. */
    private static void checkLosses(StagedCluster cluster) {
        settle(cluster);
        await(
                cluster,
                "the shard accepts writes",
                () -> cluster.allActive() && cluster.acceptsWrites(cluster.primaryOf(SHARD)));
        settle(cluster);
        cluster.dataInvariants().checkEnd();
    }
}
