package io.slotkeeper.simulation.scenario;

import static io.slotkeeper.simulation.scenario.OperationHelpers.accepted;
import static io.slotkeeper.simulation.scenario.OperationHelpers.addSpare;
import static io.slotkeeper.simulation.scenario.OperationHelpers.answer;
import static io.slotkeeper.simulation.scenario.OperationHelpers.awaitEnd;
import static io.slotkeeper.simulation.scenario.OperationHelpers.refused;
import static io.slotkeeper.simulation.scenario.OperationHelpers.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.options.SparePolicy;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.raftlog.Maintenance;
import io.slotkeeper.core.raftlog.Membership;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.OperationRequest;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.core.reshard.OperationRequests;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes join and leave shards, on request or by policy. */
class MembershipScenarioTest {
    @Test
    void aSpareBecomesAReplicaAndIsEligibleOnceItIsALeasePeer() {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        FakeAgent spare = addSpare(cluster);

        Operation started = accepted(cluster, request(OperationKind.ADD_REPLICA, "s2", spare.name()));
        NodeId id = spare.node().id();
        assertThat(membership(cluster).joining()).containsExactly(id);
        assertThat(cluster.shard("s2").replica(id)).isPresent();
        assertThat(awaitEnd(cluster, started)).isEqualTo(OperationState.DONE);

        assertThat(membership(cluster).joining()).isEmpty();
        assertThat(spare.node().primary())
                .contains(cluster.shard("s2").primary().id());
        FakeAgent other = cluster.replicasOf("s2").stream()
                .filter(replica -> !replica.equals(spare))
                .findFirst()
                .orElseThrow();
        cluster.crash(other);
        cluster.crash(cluster.primaryOf("s2"));
        assertThat(cluster.runUntil(() -> cluster.primaryOf("s2").equals(spare) && cluster.allActive(), 2000))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRequestWaitsForASpareWhoseAgentIsLate(boolean named) {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        FakeAgent onTime = addSpare(cluster);
        FakeAgent late = addSpare(cluster);
        late.process().pause(2500);
        cluster.run(1500);

        String[] names = named ? new String[] {onTime.name(), late.name()} : new String[0];
        Operation started = accepted(cluster, request(OperationKind.ADD_SHARD, "", names));

        assertThat(awaitEnd(cluster, started)).isEqualTo(OperationState.DONE);
        assertThat(cluster.shard("s3").nodes().map(Node::agent)).containsOnly(onTime.name(), late.name());
    }

    @Test
    void aSpareThatStaysSilentIsNamedInTheRefusal() {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        addSpare(cluster);
        FakeAgent silent = addSpare(cluster);
        silent.stop();
        cluster.run(1500);

        long id = cluster.request(request(OperationKind.ADD_SHARD, ""));
        cluster.run(OperationRequests.SPARE_WAIT_MILLIS + 200);

        assertThat(cluster.operationAnswer(id)).get().isInstanceOfSatisfying(Result.Refused.class, refused -> {
            assertThat(refused.code()).isEqualTo(RefusalCode.NOT_ENOUGH_NODES);
            assertThat(refused.text())
                    .endsWith(silent.name() + " could be used, but the node or its agent does not respond");
        });
        assertThat(cluster.log().state().operations().all()).isEmpty();
    }

    @Test
    void aJoiningReplicaIsNotPromotedBeforeItIsALeasePeer() {
        StagedCluster cluster = StagedCluster.formed(2, 0);
        FakeAgent spare = addSpare(cluster);
        FakeAgent primary = cluster.primaryOf("s1");
        cluster.crash(primary);
        accepted(cluster, request(OperationKind.ADD_REPLICA, "s1", spare.name()));
        cluster.run(10_000);

        assertThat(membership(cluster).joining()).containsExactly(spare.node().id());
        assertThat(cluster.primaryOf("s1")).isEqualTo(primary);
    }

    @Test
    void aRemovedNodeDoesNotHideAForgottenMember() {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        cluster.agents().forEach(agent -> agent.priority(100));
        FakeAgent forgotten = cluster.replicasOf("s1").get(0);
        NodeId removed = cluster.addNode().id();
        for (FakeAgent agent : cluster.agents()) {
            if (!agent.equals(forgotten)) {
                agent.node().known.remove(forgotten.node().id());
                agent.node().known.add(removed);
            }
        }

        cluster.run(10_000);

        assertThat(cluster.agents())
                .allSatisfy(agent -> assertThat(agent.node().known)
                        .contains(forgotten.node().id())
                        .doesNotContain(removed));
    }

    @Test
    void aNewShardNeedsOnlyAsManyNamedNodesAsTheSmallestShard() {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        String leaving = cluster.replicasOf("s1").get(0).name();
        String spare = addSpare(cluster).name();
        assertThat(refused(cluster, request(OperationKind.ADD_SHARD, "", spare)))
                .isEqualTo(RefusalCode.NOT_ENOUGH_NODES);
        awaitEnd(cluster, accepted(cluster, request(OperationKind.REMOVE_REPLICA, "", leaving)));

        Operation addition = accepted(cluster, request(OperationKind.ADD_SHARD, "", spare));

        assertThat(awaitEnd(cluster, addition)).isEqualTo(OperationState.DONE);
    }

    @Test
    void aRemovedReplicaIsForgottenEmptiedAndUsedAgainOnlyWhenItIsNamed() {
        StagedCluster cluster = StagedCluster.formed(2, 2);
        FakeAgent leaving = cluster.replicasOf("s1").get(0);
        NodeId id = leaving.node().id();

        Operation removal = accepted(cluster, request(OperationKind.REMOVE_REPLICA, "", leaving.name()));
        assertThat(awaitEnd(cluster, removal)).isEqualTo(OperationState.DONE);
        assertThat(cluster.map().shardOf(id)).isEmpty();
        assertThat(cluster.agents())
                .filteredOn(agent -> !agent.equals(leaving))
                .noneMatch(agent -> agent.node().known.contains(id));
        assertThat(leaving.node().known).containsExactly(id);
        assertThat(leaving.node().keys()).isZero();
        assertThat(refused(cluster, request(OperationKind.ADD_REPLICA, "s1"))).isEqualTo(RefusalCode.NOT_ENOUGH_NODES);

        Operation again = accepted(cluster, request(OperationKind.ADD_REPLICA, "s1", leaving.name()));
        assertThat(awaitEnd(cluster, again)).isEqualTo(OperationState.DONE);
        assertThat(membership(cluster).retired()).isEmpty();
    }

    @Test
    void removingANodeThatKeepsItsKeysFinishesWithOneWarning() {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        FakeAgent nodeWithKeys = cluster.replicasOf("s1").get(0);
        cluster.makePrimaryWithoutSlots(nodeWithKeys, 100_000);

        Operation removal = accepted(cluster, request(OperationKind.REMOVE_REPLICA, "", nodeWithKeys.name()));

        assertThat(awaitEnd(cluster, removal)).isEqualTo(OperationState.DONE);
        cluster.run(10_000);
        assertThat(nodeWithKeys.node().keys()).isEqualTo(100_000);
        assertThat(cluster.log().state().history())
                .filteredOn(entry -> entry.code().equals("NODE_NOT_RETIRED"))
                .as("one warning, and the result of the operation")
                .hasSize(2);
    }

    @Test
    void aNodeThatWasForgottenWhileItWasDownIsEmptiedWhenItComesBack() {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        FakeAgent lostNode = cluster.replicasOf("s1").get(0);
        NodeId id = lostNode.node().id();
        assertThat(refused(cluster, request(OperationKind.FORGET_NODE, "", lostNode.name())))
                .isEqualTo(RefusalCode.NODE_ALIVE);
        cluster.crash(lostNode);
        lostNode.stop();
        cluster.run(3000);

        Operation forgotten = accepted(cluster, request(OperationKind.FORGET_NODE, "", lostNode.name()));
        assertThat(awaitEnd(cluster, forgotten)).isEqualTo(OperationState.DONE);
        assertThat(cluster.log().state().nodes()).doesNotContainKey(id);
        assertThat(cluster.shard("s1").replicas()).isEmpty();

        lostNode.restart();
        cluster.start(lostNode, false);
        assertThat(cluster.runUntil(
                        () -> lostNode.node().known.size() == 1
                                && lostNode.node().keys() == 0,
                        20_000))
                .isTrue();
        assertThat(cluster.map().shardOf(id)).isEmpty();
    }

    @Test
    void aShardWhoseFormingWasAbortedIsNotFormedAgainByPolicy() {
        StagedCluster cluster = StagedCluster.formed(ControlOptions.of(new ClusterSettings(2, 1))
                .withPolicies(new PoliciesBuilder().with(SparePolicy.SHARD).build()));
        FakeAgent first = addSpare(cluster);
        FakeAgent second = addSpare(cluster);
        assertThat(cluster.runUntil(() -> cluster.map().shard("s3").isPresent(), 20_000))
                .isTrue();
        cluster.crash(second);
        Operation adding = cluster.log().state().operations().current().orElseThrow();
        answer(cluster, new OperationRequest.Control(adding.id(), OperationRequest.Action.ABORT, 0));
        assertThat(awaitEnd(cluster, adding)).isEqualTo(OperationState.ABORTED);

        cluster.start(second, true);
        cluster.run(30_000);
        assertThat(cluster.map().shard("s3")).isEmpty();
        assertThat(List.of(first, second)).allMatch(agent -> agent.node().known.size() == 1);
    }

    @Test
    void theWaitForMoreSparesRestartsWithANewLeader() {
        StagedCluster cluster = StagedCluster.formed(ControlOptions.of(new ClusterSettings(2, 1))
                .withPolicies(new PoliciesBuilder().with(SparePolicy.SHARD).build()));
        FakeAgent first = cluster.addAgent();
        FakeAgent second = cluster.addAgent();
        cluster.run(3000);
        cluster.changeLeader();
        cluster.run(500);
        cluster.crash(first);
        cluster.crash(second);
        cluster.run(60_000);

        cluster.start(first, false);
        cluster.start(second, false);
        cluster.changeLeader();
        cluster.run(9_000);
        assertThat(cluster.log().state().operations().all())
                .as("more spares may still arrive")
                .isEmpty();
        assertThat(cluster.runUntil(
                        () -> !cluster.log().state().operations().all().isEmpty(), 3_000))
                .isTrue();
    }

    /** The agent then has two nodes, and both commands identify the node by the agent's name. */
    @Test
    void aReplicaThatLostItsDiskIsReplacedByTheAgentsNewNode() {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        FakeAgent agent = cluster.replicasOf("s1").get(0);
        NodeId lost = agent.node().id();
        cluster.restartWithNewNodeId(agent);
        cluster.run(3000);
        assertThat(cluster.leader().loop().overview(cluster.now()).text())
                .contains("`slotkeeper add-replica s1 --nodes " + agent.name() + "`");

        Operation addition = accepted(cluster, request(OperationKind.ADD_REPLICA, "s1", agent.name()));
        assertThat(awaitEnd(cluster, addition)).isEqualTo(OperationState.DONE);
        Operation removal = accepted(cluster, request(OperationKind.REMOVE_REPLICA, "", agent.name()));
        assertThat(awaitEnd(cluster, removal)).isEqualTo(OperationState.DONE);
        cluster.run(3000);
        assertThat(cluster.log().state().nodes()).doesNotContainKey(lost);
        assertThat(cluster.shard("s1").replicas())
                .extracting(Node::id)
                .containsExactly(agent.node().id());
        assertThat(cluster.isHealthy()).isTrue();
    }

    @Test
    void primariesAndNodesInUseAreRefusedWithTheRemedy() {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        String primary = cluster.primaryOf("s1").name();
        assertThat(refused(cluster, request(OperationKind.REMOVE_REPLICA, "", primary)))
                .isEqualTo(RefusalCode.NODE_IS_PRIMARY);
        assertThat(refused(cluster, request(OperationKind.FORGET_NODE, "", primary)))
                .isEqualTo(RefusalCode.NODE_IS_PRIMARY);
        assertThat(refused(cluster, request(OperationKind.ADD_REPLICA, "s2", primary)))
                .isEqualTo(RefusalCode.NODE_IN_USE);
        assertThat(refused(cluster, request(OperationKind.ADD_REPLICA, "s2", "nobody")))
                .isEqualTo(RefusalCode.UNKNOWN_NODE);
        assertThat(refused(
                        cluster,
                        request(
                                OperationKind.REMOVE_REPLICA,
                                "",
                                addSpare(cluster).name())))
                .isEqualTo(RefusalCode.NOT_A_REPLICA);
    }

    /**
     * This happens after {@code redis-cli --cluster add-node}, or after a handshake that was meant for a lost node at
     * the same address.
     */
    @Test
    void anEmptyNodeThatHasMetTheClusterBecomesAReplica() {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        FakeAgent met = addSpare(cluster);
        cluster.redis()
                .commands()
                .meet(met.node(), cluster.shard("s1").primary().id());
        cluster.run(3000);
        assertThat(met.node().known).hasSizeGreaterThan(1);

        assertThat(refused(
                        cluster,
                        request(
                                OperationKind.ADD_SHARD,
                                "",
                                met.name(),
                                addSpare(cluster).name())))
                .isEqualTo(RefusalCode.NODE_IN_USE);
        Operation started = accepted(cluster, request(OperationKind.ADD_REPLICA, "s2", met.name()));

        assertThat(awaitEnd(cluster, started)).isEqualTo(OperationState.DONE);
        assertThat(met.node().primary()).contains(cluster.shard("s2").primary().id());
    }

    @Test
    void anEmptyNodeThatKnowsForeignNodesIsRefused() {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        FakeAgent met = addSpare(cluster);
        cluster.redis().commands().meet(met.node(), cluster.addNode().id());
        cluster.run(3000);

        assertThat(refused(cluster, request(OperationKind.ADD_REPLICA, "s2", met.name())))
                .isEqualTo(RefusalCode.NODE_IN_USE);
    }

    @Test
    void aPauseDoesNotBlockRequestedOperations() {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        FakeAgent spare = addSpare(cluster);
        cluster.request(new MaintenanceRequest.Pause(Maintenance.CLUSTER, 600_000, ""));
        cluster.run(100);
        for (OperationKind kind : List.of(OperationKind.ADD_REPLICA, OperationKind.REMOVE_REPLICA)) {
            String shard = kind == OperationKind.ADD_REPLICA ? "s2" : "";
            Operation requested = accepted(cluster, request(kind, shard, spare.name()));
            assertThat(awaitEnd(cluster, requested)).as(kind.label()).isEqualTo(OperationState.DONE);
        }
        assertThat(spare.node().known).containsExactly(spare.node().id());
    }

    @Test
    void sparesAreUsedByPolicy() {
        StagedCluster withoutPolicy = StagedCluster.formed(2, 1);
        FakeAgent unused = addSpare(withoutPolicy);
        withoutPolicy.run(20_000);
        assertThat(withoutPolicy.map().shardOf(unused.node().id())).isEmpty();

        StagedCluster withPolicy = StagedCluster.formed(ControlOptions.of(new ClusterSettings(2, 1))
                .withPolicies(new PoliciesBuilder().with(SparePolicy.REPLICA).build()));
        FakeAgent surplus = addSpare(withPolicy);
        withPolicy.run(20_000);
        assertThat(withPolicy.map().shardOf(surplus.node().id()))
                .as("no replica is missing")
                .isEmpty();
        FakeAgent leaving = withPolicy.replicasOf("s2").get(0);
        accepted(withPolicy, request(OperationKind.REMOVE_REPLICA, "", leaving.name()));
        assertThat(withPolicy.runUntil(
                        () -> withPolicy
                                .map()
                                .shardOf(surplus.node().id())
                                .filter(shard -> shard.id().equals("s2"))
                                .isPresent(),
                        30_000))
                .isTrue();
        withPolicy.run(20_000);
        assertThat(withPolicy.map().shardOf(leaving.node().id()))
                .as("a node that the operator removed is not reused automatically")
                .isEmpty();
    }

    private static Membership membership(StagedCluster cluster) {
        return cluster.log().state().membership();
    }
}
