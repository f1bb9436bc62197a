package io.slotkeeper.simulation.scenario;

import static io.slotkeeper.simulation.scenario.FlawFixture.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.GroupReport;
import io.slotkeeper.core.request.ManagementAction;
import io.slotkeeper.core.request.ManagementRequest;
import io.slotkeeper.core.request.ManagementResult;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import io.slotkeeper.simulation.cluster.StagedGroups;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks how groups without cluster mode are formed, observed, adopted, extended and released. */
class GroupManagementScenarioTest {
    private static final String GROUP = "mymaster";
    private static final long LISTEN_MILLIS = GroupReport.HELLO_WINDOW_MILLIS + 500;

    @Test
    void emptyServersFormTheGroupsThatTheirAgentsName() {
        StagedCluster cluster = StagedGroups.formed(1, "jobs", "cache");

        assertThat(cluster.shard("jobs").nodes().map(Node::agent)).containsExactly("a1", "a2");
        assertThat(cluster.shard("cache").nodes().map(Node::agent)).containsExactly("a3", "a4");
        assertThat(cluster.agents()).allMatch(agent -> agent.node().keys == 100);
        assertThat(cluster.isHealthy()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(longs = {500, 1L << 61, Long.MAX_VALUE})
    void aForgedTermAffectsOnlyTheGroupOfItsAgent(long term) {
        StagedCluster cluster = StagedGroups.formed(1, "jobs", "cache");
        cluster.primaryOf("jobs").highestTerm(term);
        await(
                cluster,
                "the agent's group is observed",
                () -> cluster.shard("jobs").state() == ShardState.OBSERVED);
        FakeAgent primary = cluster.primaryOf("cache");

        cluster.crash(primary);

        await(
                cluster,
                "the other group fails over",
                () -> !cluster.primaryOf("cache").equals(primary) && cluster.acceptsWrites(cluster.primaryOf("cache")));
    }

    @Test
    void adoptingASupersededGroupKeepsTheOthersManaged() {
        StagedCluster cluster = StagedGroups.formed(1, GROUP, "cache");
        cluster.primaryOf(GROUP).highestTerm(500);
        await(
                cluster,
                "the agent's group is observed",
                () -> cluster.shard(GROUP).state() == ShardState.OBSERVED);
        cluster.run(LISTEN_MILLIS);

        assertThat(request(cluster, ManagementAction.ADOPT)).isInstanceOf(ManagementResult.Accepted.class);

        assertThat(cluster.runUntil(() -> !cluster.acceptsWrites(cluster.primaryOf("cache")), 5000))
                .isFalse();
        assertThat(cluster.allActive()).isTrue();
    }

    @Test
    void aGroupWaitsForAllItsReplicas() {
        StagedCluster cluster = StagedGroups.withoutAgents(1);
        FakeAgent first = StagedGroups.start(cluster, GROUP);
        cluster.run(LISTEN_MILLIS);
        assertThat(cluster.map().shards()).isEmpty();

        StagedGroups.start(cluster, GROUP);

        await(cluster, "the first server accepts writes", () -> cluster.acceptsWrites(first));
    }

    @Test
    void aGroupInUseIsPublishedAndFollowedWithoutAnyChange() {
        StagedCluster cluster = observed();
        assertThat(cluster.shard(GROUP).primary().agent()).isEqualTo("a1");

        cluster.redis().standalone().replicaOfNoOne(cluster.agent("a2").node());
        cluster.redis()
                .standalone()
                .replicaOf(cluster.agent("a1").node(), cluster.agent("a2").node());

        await(
                cluster,
                "the new primary is published",
                () -> cluster.primaryOf(GROUP).name().equals("a2"));
        assertThat(cluster.shard(GROUP).state()).isEqualTo(ShardState.OBSERVED);
        assertThat(cluster.shard(GROUP).epoch()).isEqualTo(2);
        assertNodesUntouched(cluster);
    }

    @Test
    void adoptionRejectsNoWriteAndEnablesFailovers() {
        StagedCluster cluster = observed();
        cluster.dataInvariants().begin();

        assertThat(request(cluster, ManagementAction.ADOPT)).isInstanceOf(ManagementResult.Accepted.class);
        assertThat(cluster.runUntil(() -> !cluster.acceptsWrites(cluster.agent("a1")), 2000))
                .isFalse();

        cluster.crash(cluster.agent("a1"));
        await(cluster, "the replica serves", () -> cluster.acceptsWrites(cluster.agent("a2")));
    }

    @Test
    void adoptionIsRefusedUntilTheSentinelsAreSilent() {
        StagedCluster cluster = observed();
        cluster.agent("a2").node().standalone().sentinels = List.of("10.0.1.1:26379");
        cluster.run(200);

        assertRefused(request(cluster, ManagementAction.ADOPT), RefusalCode.SENTINELS_ACTIVE, "10.0.1.1:26379");

        cluster.agent("a2").node().standalone().sentinels = List.of();
        cluster.run(200);
        assertThat(request(cluster, ManagementAction.ADOPT)).isInstanceOf(ManagementResult.Accepted.class);
    }

    @Test
    void adoptionIsRefusedWithTwoPrimaries() {
        StagedCluster cluster = observed();
        FakeAgent other = StagedGroups.runningPrimary(cluster, GROUP);
        cluster.run(LISTEN_MILLIS);

        assertRefused(request(cluster, ManagementAction.ADOPT), RefusalCode.ADOPTION_REFUSED, "both primaries");
        assertThat(cluster.acceptsWrites(other)).isTrue();
        assertNodesUntouched(cluster);
    }

    @Test
    void adoptionIsRefusedWithAChainedReplica() {
        StagedCluster cluster = observed();
        StagedGroups.runningReplica(cluster, cluster.agent("a2"));
        cluster.run(LISTEN_MILLIS);

        assertRefused(request(cluster, ManagementAction.ADOPT), RefusalCode.ADOPTION_REFUSED, "chained replicas");
        assertNodesUntouched(cluster);
    }

    @Test
    void aReleasedGroupIsNeitherFencedNorFailedOverWhileTheOtherIs() {
        StagedCluster cluster = StagedGroups.formed(1, GROUP, "other");

        assertThat(request(cluster, ManagementAction.RELEASE)).isInstanceOf(ManagementResult.Accepted.class);
        await(cluster, "the group is released", () -> cluster.shard(GROUP).state() == ShardState.OBSERVED);
        cluster.isolate(cluster.agent("a1"));
        cluster.crash(cluster.agent("a3"));

        assertThat(cluster.runUntil(() -> !cluster.acceptsWrites(cluster.agent("a1")), 3000))
                .isFalse();
        assertThat(cluster.agent("a2").node().isPrimary()).isFalse();
        assertThat(cluster.acceptsWrites(cluster.agent("a4"))).isTrue();
    }

    @Test
    void aReleaseDuringAPartitionIsCompletedWhenTheAgentsReturn() {
        StagedCluster cluster = StagedGroups.formed(1, GROUP);
        cluster.agents().forEach(cluster::isolate);
        cluster.run(4000);
        assertThat(request(cluster, ManagementAction.RELEASE)).isInstanceOf(ManagementResult.Accepted.class);
        assertThat(cluster.acceptsWrites(cluster.agent("a1"))).isFalse();

        cluster.healNetwork();
        cluster.run(LISTEN_MILLIS);
        cluster.agents().forEach(cluster::isolate);
        cluster.run(4000);

        assertThat(cluster.shard(GROUP).state()).isEqualTo(ShardState.OBSERVED);
        assertThat(cluster.acceptsWrites(cluster.agent("a1"))).isTrue();
    }

    /** The release would lift the boot guard's fence of a second primary. */
    @Test
    void aReleaseIsAbortedIfAReplicaRestartsAsAPrimary() {
        StagedCluster cluster = StagedGroups.formed(1, GROUP);
        cluster.dataInvariants().begin();

        cluster.request(new ManagementRequest(ManagementAction.RELEASE, false, Optional.empty()));
        cluster.restartUnnoticed(cluster.agent("a2"), true);
        cluster.run(2000);

        assertThat(cluster.consensus().state().history())
                .anyMatch(entry -> entry.code().equals("RELEASE_ABORTED"));
        assertThat(cluster.isHealthy()).isTrue();
        assertThat(cluster.agent("a2").node().keys).isEqualTo(100);
    }

    @Test
    void aServerThatStartsLaterJoinsItsGroupAndCanBePromoted() {
        StagedCluster cluster = StagedGroups.formed(1, "other", GROUP);
        cluster.dataInvariants().begin();

        FakeAgent late = StagedGroups.start(cluster, GROUP);
        await(cluster, "the new server is in sync", late.node()::isSynced);
        cluster.run(2000);
        cluster.crashTogether(List.of(cluster.agent("a3"), cluster.agent("a4")));

        await(cluster, "the new server serves", () -> cluster.acceptsWrites(late));
        assertThat(late.node().keys).isEqualTo(100);
        assertThat(cluster.shard("other").nodes()).hasSize(2);
    }

    /** Returns a group that is in use, of the primary a1 and the replica a2. */
    private static StagedCluster observed() {
        StagedCluster cluster = StagedGroups.withoutAgents(1);
        StagedGroups.runningReplica(cluster, StagedGroups.runningPrimary(cluster, GROUP));
        cluster.run(LISTEN_MILLIS);
        assertThat(cluster.shard(GROUP).state()).isEqualTo(ShardState.OBSERVED);
        return cluster;
    }

    private static ManagementResult request(StagedCluster cluster, ManagementAction action) {
        long id = cluster.request(new ManagementRequest(action, false, Optional.of(GROUP)));
        await(
                cluster,
                "the request is answered",
                () -> cluster.managementAnswer(id).isPresent());
        return cluster.managementAnswer(id).orElseThrow();
    }

    private static void assertRefused(ManagementResult result, RefusalCode code, String text) {
        assertThat(result).isInstanceOfSatisfying(Result.Refused.class, refused -> {
            assertThat(refused.code()).isEqualTo(code);
            assertThat(refused.text()).contains(text);
        });
    }

    private static void assertNodesUntouched(StagedCluster cluster) {
        assertThat(cluster.sent(AgentCommand.class)).isEqualTo(cluster.sent(AgentCommand.Report.class));
    }
}
