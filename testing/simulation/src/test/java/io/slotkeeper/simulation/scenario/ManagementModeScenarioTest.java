package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.overview.ClusterOverview;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.protocol.FencingToken;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.raftlog.HistoryEntry;
import io.slotkeeper.core.raftlog.Maintenance;
import io.slotkeeper.core.raftlog.ManagementMode;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.ManagementAction;
import io.slotkeeper.core.request.ManagementResult;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.Reaction;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests observing, adopting and releasing an existing Redis Cluster. */
class ManagementModeScenarioTest {
    private static final Set<CommandType> READ_ONLY =
            Set.of(CommandType.REPORT, CommandType.LOOK, CommandType.SURVEY, CommandType.COUNT_KEYS);

    @Test
    void nothingChangesWithoutARequest() {
        StagedCluster cluster = StagedCluster.unmanaged(3, 1);
        cluster.run(5000);

        assertThat(cluster.map().shards()).isEmpty();
        assertUntouched(cluster);
    }

    @Test
    void aClusterIsAdoptedFailedOverAndReleased() {
        StagedCluster cluster = StagedCluster.unmanaged(3, 1);
        assertThat(accepted(cluster, ManagementAction.ADOPT, true))
                .startsWith("Slotkeeper would adopt the following shards; s1: slots 0-5460");
        assertUntouched(cluster);
        assertThat(accepted(cluster, ManagementAction.ADOPT, false)).contains("s3: slots");
        assertThat(cluster.runUntil(() -> mode(cluster) == ManagementMode.IN_CHARGE, 2000))
                .isTrue();
        assertThat(cluster.agents()).allMatch(agent -> agent.node().config.isAsRequired());
        assertThat(codes(cluster)).contains("ADOPT_REQUESTED", "ADOPTED");
        assertThat(cluster.isReady()).isTrue();

        FakeAgent old = cluster.primaryOf("s2");
        cluster.run(2000);
        cluster.crash(old);
        assertThat(cluster.runUntil(() -> !cluster.primaryOf("s2").equals(old) && cluster.allActive(), 1000))
                .isTrue();
        cluster.start(old, false);
        cluster.run(5000);

        assertThat(accepted(cluster, ManagementAction.RELEASE, false)).contains("get back cluster-");
        assertThat(cluster.runUntil(() -> mode(cluster) == ManagementMode.OBSERVING, 3000))
                .isTrue();
        cluster.run(5000);
        assertThat(cluster.agents()).allMatch(agent -> agent.node().config.equals(NodeConfig.DEFAULTS));
        assertThat(cluster.agents())
                .as("fenced")
                .noneMatch(agent -> agent.node().isFenced());
        cluster.map()
                .shards()
                .forEach(shard -> assertThat(cluster.write(shard.id(), 1)).isTrue());
    }

    /** The agents have seen higher terms from an earlier coordinator group, whose disks are lost. */
    @Test
    void aNewCoordinatorGroupSupersedesThePreviousOneAndYieldsToTheNext() {
        StagedCluster cluster = StagedCluster.unmanaged(3, 1);
        cluster.agents().forEach(agent -> agent.highestTerm(500));
        adopt(cluster);
        FakeAgent old = cluster.primaryOf("s2");
        cluster.run(2000);
        cluster.crash(old);
        assertThat(cluster.runUntil(() -> !cluster.primaryOf("s2").equals(old) && cluster.allActive(), 1000))
                .isTrue();
        cluster.start(old, false);
        cluster.run(5000);

        long next = FencingToken.of(cluster.log().state().generation() + 1, 1);
        cluster.agents().forEach(agent -> agent.highestTerm(next));
        assertThat(cluster.runUntil(() -> mode(cluster) == ManagementMode.OBSERVING, 3000))
                .isTrue();
        assertThat(codes(cluster)).contains("SUPERSEDED");

        cluster.run(2000);
        adopt(cluster);
        assertThat(cluster.log().state().generation()).isGreaterThan(FencingToken.generation(next));
    }

    /**
     * The coordinators restart with their usual options after losing their disks, and there are enough spare nodes for
     * another cluster.
     */
    @Test
    void coordinatorsWithoutALogFormNoSecondCluster() {
        StagedCluster cluster = StagedCluster.unmanaged(1, 1, false);
        cluster.addAgent();
        cluster.addAgent();
        cluster.run(5000);

        assertThat(cluster.map().shards()).isEmpty();
        assertUntouched(cluster);
        ClusterOverview overview = cluster.leader().loop().overview(cluster.now());
        assertThat(overview.phase()).isEqualTo("waiting");
        assertThat(overview.text()).contains("already form a cluster", "`slotkeeper adopt`");
        adopt(cluster);
    }

    private static void adopt(StagedCluster cluster) {
        accepted(cluster, ManagementAction.ADOPT, false);
        assertThat(cluster.runUntil(() -> mode(cluster) == ManagementMode.IN_CHARGE, 3000))
                .isTrue();
    }

    /**
     * An adoption that is requested during a pause is intended. The nodes get their settings, and nothing else is
     * changed.
     */
    @Test
    void aPauseDoesNotBlockAnAdoption() {
        StagedCluster cluster = StagedCluster.unmanaged(3, 1);
        accepted(cluster, ManagementAction.OBSERVE, false);
        cluster.request(new MaintenanceRequest.Pause("s1", 600_000, ""));
        cluster.request(new MaintenanceRequest.Pause(Maintenance.CLUSTER, 600_000, ""));
        cluster.run(500);
        adopt(cluster);
        assertThat(cluster.agents()).allMatch(agent -> agent.node().config.isAsRequired());
    }

    /** Removing a shard leaves such nodes: they are empty, know no other node, and their agents keep running. */
    @Test
    void aClusterWithASpareNodeIsAdoptedAgainAfterItsRelease() {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        FakeAgent spare = cluster.addAgent();
        cluster.run(2000);
        accepted(cluster, ManagementAction.RELEASE, false);
        assertThat(cluster.runUntil(() -> mode(cluster) == ManagementMode.OBSERVING, 3000))
                .isTrue();

        accepted(cluster, ManagementAction.ADOPT, false);
        assertThat(cluster.runUntil(() -> mode(cluster) == ManagementMode.IN_CHARGE, 3000))
                .isTrue();
        assertThat(cluster.map().shardOf(spare.node().id())).isEmpty();
    }

    @Test
    void theMapOfAnObservedClusterFollowsANativeFailover() {
        StagedCluster cluster = StagedCluster.unmanaged(3, 1);
        assertThat(accepted(cluster, ManagementAction.OBSERVE, false)).contains("s1: slots");
        cluster.run(500);
        FakeAgent old = cluster.primaryOf("s1");
        FakeAgent successor = cluster.replicasOf("s1").get(0);
        cluster.crash(old);
        cluster.run(3000);
        assertThat(codes(cluster)).contains("WOULD_PROMOTE").doesNotContain("PRIMARY_CRASHED");
        assertThat(cluster.primaryOf("s1")).isEqualTo(old);

        cluster.failOverNatively(successor);
        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1").equals(successor), 2000))
                .isTrue();
        assertThat(cluster.shard("s1").epoch()).isEqualTo(2);
        assertThat(cluster.shard("s1").state()).isEqualTo(ShardState.ACTIVE);
        assertThat(cluster.replicasOf("s1")).containsExactly(old);
        assertUntouched(cluster);
    }

    @Test
    void problemsOfAnObservedClusterAreReportedOnceAndNotRepaired() {
        StagedCluster cluster = StagedCluster.unmanaged(3, 1);
        accepted(cluster, ManagementAction.OBSERVE, false);
        cluster.run(10_000);
        assertThat(codes(cluster)).as("events of a healthy cluster").doesNotContain("WOULD_REPAIR");

        cluster.openSlot(7, cluster.primaryOf("s1"), cluster.primaryOf("s2"), 0);
        cluster.run(20_000);

        assertThat(codes(cluster).stream().filter("WOULD_REPAIR"::equals)).hasSize(2);
        assertThat(cluster.primaryOf("s1").node().openSlots()).isNotEmpty();
        assertUntouched(cluster);
    }

    @Test
    void aNewLeaderResumesAnAdoption() {
        StagedCluster cluster = StagedCluster.unmanaged(3, 1);
        cluster.agents().forEach(agent -> agent.scheduleReaction(CommandType.CONFIGURE, Reaction.LOST));
        accepted(cluster, ManagementAction.ADOPT, false);
        cluster.changeLeader();

        assertThat(cluster.runUntil(() -> mode(cluster) == ManagementMode.IN_CHARGE, 20_000))
                .isTrue();
    }

    /** Native failover is already disabled on the replica at that point. */
    @Test
    void aPrimaryThatCrashesDuringAnAdoptionIsReplacedAtOnce() {
        StagedCluster cluster = StagedCluster.unmanaged(3, 1);
        FakeAgent old = cluster.agent("a1");
        old.scheduleReaction(CommandType.CONFIGURE, Reaction.LOST);
        accepted(cluster, ManagementAction.ADOPT, false);
        cluster.crash(old);

        assertThat(cluster.runUntil(() -> !cluster.primaryOf("s1").equals(old) && cluster.allActive(), 2000))
                .isTrue();
        cluster.start(old, false);
        assertThat(cluster.runUntil(() -> old.node().config.isAsRequired(), 15_000))
                .isTrue();
    }

    @Test
    void aFailedAdoptionIsRolledBack() {
        StagedCluster cluster = StagedCluster.unmanaged(3, 1);
        FakeAgent failing = cluster.agent("a4");
        for (int i = 0; i < 1000; i++) {
            failing.scheduleReaction(CommandType.CONFIGURE, Reaction.FAIL);
        }
        accepted(cluster, ManagementAction.ADOPT, false);

        assertThat(cluster.runUntil(() -> mode(cluster) == ManagementMode.OBSERVING, 45_000))
                .isTrue();
        assertThat(codes(cluster)).contains("ADOPTION_FAILED", "RELEASED");
        assertThat(cluster.agents()).allMatch(agent -> agent.node().config.equals(NodeConfig.DEFAULTS));
    }

    @Test
    void aRefusedAdoptionNamesTheProblemsAndChangesNothing() {
        StagedCluster open = StagedCluster.unmanaged(3, 1);
        open.openSlot(7, open.agent("a1"), open.agent("a2"), 0);
        open.run(300);
        assertThat(refused(open))
                .contains("(a1) has slot 7 in the MIGRATING state", "(a2) has slot 7 in the IMPORTING state");

        StagedCluster disagreeing = StagedCluster.unmanaged(3, 1);
        disagreeing.agent("a1").node().own(SlotSet.parse("0-5459"));
        disagreeing.run(300);
        assertThat(refused(disagreeing)).contains("5460");

        StagedCluster silent = StagedCluster.unmanaged(3, 1);
        silent.agent("a5").stop();
        silent.run(3000);
        assertThat(refused(silent)).contains("(a5) has an agent that has stopped sending heartbeats");

        StagedCluster down = StagedCluster.unmanaged(3, 1);
        down.crash(down.agent("a6"));
        down.run(300);
        assertThat(refused(down)).contains("(a6) does not respond");

        StagedCluster withExtraNode = StagedCluster.unmanaged(3, 1);
        withExtraNode.addNodeWithoutAgent();
        withExtraNode.run(300);
        assertThat(refused(withExtraNode)).contains("knows 7 cluster nodes, but 6 nodes have an agent");

        for (StagedCluster cluster : List.of(open, disagreeing, silent, down, withExtraNode)) {
            assertThat(cluster.map().shards()).isEmpty();
            assertUntouched(cluster);
        }
    }

    @Test
    void aRefusalToObserveNamesTheSilentAgents() {
        StagedCluster cluster = StagedCluster.unmanaged(3, 1);
        cluster.agents().forEach(FakeAgent::stop);
        cluster.run(3000);

        assertThat(refused(cluster, ManagementAction.OBSERVE))
                .contains("(a1) has an agent that has stopped sending heartbeats");
    }

    @Test
    void observeIsRefusedWhileAWholeShardIsSilent() {
        StagedCluster cluster = StagedCluster.unmanaged(3, 0);
        cluster.agent("a2").stop();
        cluster.run(3000);

        assertThat(refused(cluster, ManagementAction.OBSERVE))
                .contains("(a2) has an agent that has stopped sending heartbeats");
        assertThat(cluster.map().shards()).isEmpty();
    }

    /** An agent sends heartbeats before its node has answered, and the status lists the agent from then on. */
    @Test
    void anAgentThatHasJustStartedIsWaitedFor() {
        StagedCluster cluster = StagedCluster.unmanaged(3, 1);
        FakeAgent late = addReplicaThatNeverAnswered(cluster);
        long id = cluster.requestManagement(ManagementAction.ADOPT, false);
        cluster.run(500);
        assertThat(cluster.managementAnswer(id)).isEmpty();

        cluster.start(late, false);

        assertThat(cluster.runUntil(() -> cluster.managementAnswer(id).isPresent(), 1000))
                .isTrue();
        assertThat(cluster.managementAnswer(id)).containsInstanceOf(ManagementResult.Accepted.class);
        assertThat(cluster.replicasOf("s1")).contains(late);
    }

    @Test
    void anAgentWhoseNodeHasNeverAnsweredIsNamed() {
        StagedCluster cluster = StagedCluster.unmanaged(3, 1);
        addReplicaThatNeverAnswered(cluster);

        assertThat(refused(cluster)).contains("of agent a7 has not responded yet");
        assertUntouched(cluster);
    }

    private static FakeAgent addReplicaThatNeverAnswered(StagedCluster cluster) {
        FakeAgent agent = cluster.addReplicaManually(cluster.agent("a1"));
        cluster.crash(agent);
        cluster.run(300);
        return agent;
    }

    @Test
    void aClusterThatSlotkeeperFormedCanBeReleased() {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        accepted(cluster, ManagementAction.RELEASE, false);

        assertThat(cluster.runUntil(() -> mode(cluster) == ManagementMode.OBSERVING, 3000))
                .isTrue();
        cluster.run(5000);
        assertThat(cluster.agents())
                .noneMatch(
                        agent -> agent.node().isFenced() || agent.node().config.noFailover());
    }

    private static String accepted(StagedCluster cluster, ManagementAction action, boolean dryRun) {
        long id = cluster.requestManagement(action, dryRun);
        assertThat(cluster.runUntil(() -> cluster.managementAnswer(id).isPresent(), 1000))
                .isTrue();
        return ((ManagementResult.Accepted) cluster.managementAnswer(id).orElseThrow()).text();
    }

    private static String refused(StagedCluster cluster) {
        return refused(cluster, ManagementAction.ADOPT);
    }

    private static String refused(StagedCluster cluster, ManagementAction action) {
        long id = cluster.requestManagement(action, false);
        assertThat(cluster.runUntil(() -> cluster.managementAnswer(id).isPresent(), 3000))
                .isTrue();
        Result.Refused refused = (Result.Refused) cluster.managementAnswer(id).orElseThrow();
        assertThat(refused.code()).isEqualTo(RefusalCode.ADOPTION_REFUSED);
        return refused.text();
    }

    private static ManagementMode mode(StagedCluster cluster) {
        return cluster.log().state().management().mode();
    }

    private static List<String> codes(StagedCluster cluster) {
        return cluster.log().state().history().stream().map(HistoryEntry::code).toList();
    }

    private static void assertUntouched(StagedCluster cluster) {
        assertThat(cluster.effects(Effect.Send.class)
                        .map(send -> send.command().command())
                        .map(AgentCommand::type)
                        .filter(type -> !READ_ONLY.contains(type)))
                .as("commands that change nodes")
                .isEmpty();
        assertThat(cluster.effects(Effect.Grant.class)).as("leases").isEmpty();
    }
}
