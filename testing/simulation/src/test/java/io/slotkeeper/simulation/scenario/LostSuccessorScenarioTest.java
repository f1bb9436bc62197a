package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.Reaction;
import io.slotkeeper.simulation.cluster.StagedCluster;
import io.slotkeeper.simulation.redis.Release;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Several nodes of a shard have been its primary, and return with data of different ages. A node may only be
 * overwritten by one that has all of its writes.
 */
class LostSuccessorScenarioTest {
    private static final long HISTORY_STORED_MILLIS = 1200;

    /**
     * A new primary dies before the former primary has learned of it, and returns with older data. The former primary
     * has the missing writes. If the two have forgotten each other, gossip does not demote the former primary, and both
     * reject writes.
     */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theFormerPrimaryServesAgain(boolean knowEachOther) {
        StagedCluster cluster = StagedCluster.formed(1, 1, true);
        FakeAgent former = cluster.primaryOf("s1");
        FakeAgent successor = cluster.replicasOf("s1").get(0);
        cluster.run(2000);
        assertThat(cluster.write(former, 500)).isTrue();
        cluster.run(100);
        cluster.isolate(former);
        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1") == successor, 8000))
                .isTrue();
        cluster.restoreUnnoticed(successor);
        if (!knowEachOther) {
            forgetEachOther(former, successor);
        }
        cluster.healNetwork();

        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1") == former && cluster.acceptsWrites(former), 20_000))
                .as(cluster::trace)
                .isTrue();
        assertThat(former.node().keys()).isGreaterThanOrEqualTo(500);
    }

    /**
     * The first of two successors knew higher config epochs, and died before gossip had spread its own. The second
     * successor was elected later.
     */
    @Test
    void theLastToBeElectedKeepsItsWritesWhateverItsConfigEpochIs() {
        StagedCluster cluster = StagedCluster.formed(1, 2);
        FakeAgent first = cluster.replicasOf("s1").get(0);
        FakeAgent second = cluster.replicasOf("s1").get(1);
        cluster.run(HISTORY_STORED_MILLIS);
        cluster.crash(cluster.primaryOf("s1"));
        first.node().currentEpoch += 5;
        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1") == first, 100))
                .isTrue();
        cluster.crash(first);
        assertThat(cluster.runUntil(() -> cluster.acceptsWrites(second), 8000)).isTrue();
        assertThat(second.node().configEpoch).isLessThan(first.node().configEpoch);
        assertThat(cluster.write(second, 7)).isTrue();
        long acknowledgedKeys = second.node().keys();
        cluster.crash(second);
        forgetEachOther(first, second);
        List.of(first, second).forEach(agent -> cluster.start(agent, false));

        assertThat(cluster.runUntil(() -> cluster.acceptsWrites(cluster.primaryOf("s1")), 20_000))
                .as(cluster::trace)
                .isTrue();
        cluster.run(5000);
        assertThat(cluster.primaryOf("s1").node().keys()).isEqualTo(acknowledgedKeys);
    }

    /**
     * No leader is reachable to compare the nodes, and their stored replication histories are from the same second. But
     * the primary's agent remembers the previous offset.
     */
    @Test
    void aPrimaryRestartedFromAnOlderRdbRequestsNoPeerLease() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent primary = cluster.primaryOf("s1");
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        cluster.run(HISTORY_STORED_MILLIS);
        primary.node().disk.appendOnly(false);
        primary.node().disk.save(primary.node());
        assertThat(cluster.write(primary, 10)).isTrue();
        cluster.run(150);
        List.of(primary, replica).forEach(cluster::isolateFromCoordinators);
        cluster.run(50);
        cluster.restartUnnoticed(primary, false);
        cluster.run(6000);
        assertThat(cluster.acceptsWrites(primary)).isFalse();

        cluster.healNetwork();
        assertThat(cluster.runUntil(() -> cluster.acceptsWrites(replica), 8000))
                .as(cluster::trace)
                .isTrue();
        assertThat(replica.node().keys()).isGreaterThanOrEqualTo(10);
    }

    /** The data was flushed after the RDB was saved, so the RDB has far more keys than the current data. */
    @ParameterizedTest
    @EnumSource
    void anOldRdbOfTheFormerPrimaryOverwritesNothing(Release release) {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        cluster.redis().release(release);
        FakeAgent former = cluster.primaryOf("s1");
        FakeAgent successor = cluster.replicasOf("s1").get(0);
        cluster.run(HISTORY_STORED_MILLIS);
        former.node().disk.appendOnly(false);
        former.node().disk.save(former.node());
        assertThat(cluster.redis().flush(former.node())).isTrue();
        cluster.run(HISTORY_STORED_MILLIS);
        cluster.crash(former);
        assertThat(cluster.runUntil(() -> successor.node().role() == NodeRole.PRIMARY, 1000))
                .isTrue();
        assertThat(cluster.write(successor, 1)).isTrue();
        cluster.start(former, false);

        cluster.run(10_000);
        assertThat(cluster.primaryOf("s1")).as(cluster::trace).isEqualTo(successor);
        assertThat(cluster.acceptsWrites(successor)).isTrue();
        assertThat(successor.node().keys()).isEqualTo(2);
        // Without a stored replication history, the operator must confirm before a node discards so many keys.
        assertThat(former.node().keys()).isEqualTo(release == Release.REDIS_6_2 ? 100 : 2);
        assertThat(status(cluster).contains("To keep the data of")).isEqualTo(release == Release.REDIS_6_2);
    }

    /**
     * Redis 6.2 cannot store the replication history, so it is unknown whether a restarted successor has all writes.
     */
    @Test
    void ifTheDataCannotBeComparedBothKeepItAndTheOperatorIsAsked() {
        StagedCluster cluster = StagedCluster.formed(1, 1, true);
        cluster.redis().release(Release.REDIS_6_2);
        FakeAgent former = cluster.primaryOf("s1");
        FakeAgent successor = cluster.replicasOf("s1").get(0);
        assertThat(cluster.write(former, 20)).isTrue();
        long before = former.node().keys();
        cluster.isolate(former);
        assertThat(cluster.runUntil(() -> cluster.acceptsWrites(successor), 8000))
                .isTrue();
        assertThat(cluster.write(successor, 5)).isTrue();
        cluster.restartUnnoticed(successor, false);
        forgetEachOther(former, successor);
        cluster.healNetwork();

        assertThat(cluster.runUntil(() -> status(cluster).contains("To keep the data of"), 20_000))
                .as(cluster::trace)
                .isTrue();
        assertThat(former.node().keys()).isEqualTo(before);
        assertThat(successor.node().keys()).isEqualTo(before + 5);
    }

    /**
     * An agent that starts together with its node does not fence it before the first lease, and this agent gets no
     * lease.
     */
    @Test
    void aFormerPrimaryWithTheNewerClaimReplacesAnUnfencedSuccessor() {
        StagedCluster cluster = StagedCluster.formed(1, 1, true);
        FakeAgent former = cluster.primaryOf("s1");
        FakeAgent successor = cluster.replicasOf("s1").get(0);
        cluster.run(2000);
        assertThat(cluster.write(former, 500)).isTrue();
        cluster.run(100);
        cluster.isolate(former);
        assertThat(cluster.runUntil(() -> cluster.acceptsWrites(successor), 8000))
                .isTrue();
        cluster.restoreUnnoticed(successor);
        successor.restart();
        giveUnseenHigherEpoch(former, successor);
        cluster.healNetwork();

        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1") == former && cluster.acceptsWrites(former), 20_000))
                .as(cluster::trace)
                .isTrue();
        assertThat(former.node().keys()).isGreaterThanOrEqualTo(500);
    }

    /** Gossip would demote the successor, so the leader does not introduce the two nodes to each other. */
    @Test
    void aFormerPrimaryWithTheNewerClaimKeepsItsKeysUntilTheOperatorChooses() {
        StagedCluster cluster = StagedCluster.formed(1, 1, true);
        cluster.redis().release(Release.REDIS_6_2);
        FakeAgent former = cluster.primaryOf("s1");
        FakeAgent successor = cluster.replicasOf("s1").get(0);
        assertThat(cluster.write(former, 20)).isTrue();
        long before = former.node().keys();
        cluster.isolate(former);
        assertThat(cluster.runUntil(() -> cluster.acceptsWrites(successor), 8000))
                .isTrue();
        assertThat(cluster.write(successor, 5)).isTrue();
        cluster.restartUnnoticed(successor, false);
        giveUnseenHigherEpoch(former, successor);
        cluster.healNetwork();

        cluster.run(20_000);
        assertThat(status(cluster))
                .as(cluster::trace)
                .contains(
                        "`slotkeeper failover s1 --to " + successor.name() + "`",
                        "`slotkeeper remove-replica " + former.name() + "`");
        assertThat(former.node().keys()).isEqualTo(before);
        assertThat(cluster.acceptsWrites(successor)).isTrue();

        cluster.request(new PromotionRequest(ElectionKind.FAILOVER, "s1", Optional.of(successor.name()), 1000));
        assertThat(cluster.runUntil(cluster::isHealthy, 20_000))
                .as(cluster::trace)
                .isTrue();
        assertThat(former.node().keys()).isEqualTo(before + 5);
    }

    @Test
    void aPrimaryWithoutSlotsKeepsWhatARestartedOneLacks() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent primary = cluster.primaryOf("s1");
        FakeAgent other = cluster.replicasOf("s1").get(0);
        cluster.run(HISTORY_STORED_MILLIS);
        primary.node().disk.backUp(primary.node());
        assertThat(cluster.write(primary, 20)).isTrue();
        cluster.run(2 * HISTORY_STORED_MILLIS);
        long acknowledgedKeys = other.node().keys();
        other.node().role = NodeRole.PRIMARY;
        other.node().primary = Optional.empty();
        cluster.restoreUnnoticed(primary);

        cluster.run(10_000);
        assertThat(other.node().keys()).as(cluster::trace).isEqualTo(acknowledgedKeys);
        assertThat(status(cluster)).contains("may hold writes that the primary lacks", "remove-replica");
    }

    @Test
    void aPrimaryWithOldDataIsFencedByANewAgentWhileNoReplicaCanBeElected() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent primary = cluster.primaryOf("s1");
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        cluster.request(new MaintenanceRequest.Pause("", 60_000, ""));
        cluster.run(100);
        cluster.makeStalePrimary(replica, 100, -1);
        forgetEachOther(primary, replica);
        replica.scheduleReaction(CommandType.MEET, Reaction.LOST);
        cluster.restartUnnoticed(primary, true);
        primary.restart();

        assertThat(cluster.runUntil(() -> cluster.acceptsWrites(primary), 4000))
                .as(cluster::trace)
                .isFalse();
        assertThat(primary.node().isFenced()).isTrue();
    }

    /** The fence that the agent set itself would be lifted by the first peer lease, regardless of the log. */
    @Test
    void aFormerPrimaryIsFencedByCommandBeforeItMeetsItsSuccessor() {
        StagedCluster cluster = StagedCluster.formed(1, 1, true);
        FakeAgent former = cluster.primaryOf("s1");
        FakeAgent successor = cluster.replicasOf("s1").get(0);
        cluster.run(HISTORY_STORED_MILLIS);
        cluster.isolate(former);
        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1") == successor, 8000))
                .isTrue();
        cluster.restoreUnnoticed(successor);
        forgetEachOther(former, successor);
        int meetCommands = cluster.sent(AgentCommand.Meet.class).size();
        cluster.healNetwork();

        assertThat(cluster.runUntil(() -> cluster.sent(AgentCommand.Meet.class).size() > meetCommands, 5000))
                .isTrue();
        assertThat(cluster.sent(AgentCommand.Fence.class)).hasSize(1);
    }

    /** The shard has gained slots since, so the former primary would delete its keys instead of becoming a replica. */
    @Test
    void aReplicaDoesNotWaitForAFormerPrimaryThatCannotFollow() {
        StagedCluster cluster = StagedCluster.formed(1, 2);
        FakeAgent primary = cluster.primaryOf("s1");
        FakeAgent former = cluster.replicasOf("s1").get(0);
        FakeAgent replica = cluster.replicasOf("s1").get(1);
        cluster.makeStalePrimary(former, 100, -1);
        former.node().own(SlotSet.parse("0-999"));
        forgetEachOther(former, primary);
        cluster.bus().report(former);
        cluster.restartUnnoticed(primary, true);
        former.scheduleReaction(CommandType.YIELD, Reaction.FAIL);

        assertThat(cluster.runUntil(() -> cluster.acceptsWrites(replica), 5000))
                .as(cluster::trace)
                .isTrue();
        assertThat(replica.node().keys()).isEqualTo(100);
    }

    /** The former primary may take a higher config epoch as soon as it is reachable again. */
    @Test
    void theSecondSuccessorForgetsAFormerPrimaryThatIsStillCutOff() {
        StagedCluster cluster = StagedCluster.formed(1, 2, true);
        FakeAgent former = cluster.primaryOf("s1");
        cluster.isolate(former);
        assertThat(cluster.runUntil(() -> cluster.isActive("s1", 2), 8000)).isTrue();
        cluster.run(3000);
        cluster.crash(cluster.primaryOf("s1"));

        assertThat(cluster.runUntil(() -> cluster.isActive("s1", 3), 3000)).isTrue();
        assertThat(cluster.primaryOf("s1").node().known())
                .doesNotContain(former.node().id());
        cluster.healNetwork();
        assertThat(cluster.runUntil(
                        () -> former.node().follows(cluster.primaryOf("s1").node()), 20_000))
                .isTrue();
    }

    private static void giveUnseenHigherEpoch(FakeAgent former, FakeAgent successor) {
        forgetEachOther(former, successor);
        former.node().configEpoch = successor.node().configEpoch + 1;
        former.node().currentEpoch = former.node().configEpoch;
    }

    /** Makes two nodes forget each other. */
    private static void forgetEachOther(FakeAgent one, FakeAgent other) {
        one.node().known.remove(other.node().id());
        other.node().known.remove(one.node().id());
    }

    private static String status(StagedCluster cluster) {
        return cluster.leader().loop().overview(cluster.leader().now()).text();
    }
}
