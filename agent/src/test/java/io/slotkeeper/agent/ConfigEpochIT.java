package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.FormerPrimary;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests two claims to the same slots on real Redis processes, where the newer claim has not been gossiped yet. */
class ConfigEpochIT {
    static Stream<RedisBinary> binaries() {
        return AgentIT.binaries();
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void aFormerPrimaryWithAnUngossipedEpochDoesNotDemoteItsSuccessor(RedisBinary binary) {
        try (AgentHarness harness = AgentHarness.of(binary, 2)) {
            harness.formPair();
            NodeId former = harness.id(0);
            bumpEpochWithoutGossip(harness);
            String runId = harness.state(0).runId();
            harness.redis.server(0).kill9();
            harness.redis.server(1).sigcont();
            harness.await(0, report -> report.process() == ProcessState.GONE);
            harness.await(1, report -> report.process() == ProcessState.UP);
            promote(harness, runId, new FormerPrimary(former, 3));

            harness.redis.server(0).restart();
            harness.awaitState(
                    0,
                    state -> state.anomalies().disconnectedPeers().isEmpty()
                            && !state.runId().equals(runId));
            harness.expectDone(0, new AgentCommand.Yield());
            AgentCommand.Meet meet = new AgentCommand.Meet(List.of(harness.endpoint(0), harness.endpoint(1)));
            harness.expectDone(0, meet);
            harness.expectDone(1, meet);
            harness.awaitState(0, state -> state.knownNodes() == 2);
            harness.expectDone(0, new AgentCommand.Follow(harness.id(1)));

            assertThat(harness.awaitState(1, state -> state.knownNodes() == 2).role())
                    .isEqualTo(NodeRole.PRIMARY);
            assertThat(harness.state(1).slots()).isEqualTo(SlotSet.all());
        }
    }

    /**
     * A restarted replica loads its primary's config epoch from nodes.conf, and the takeover keeps that epoch. The
     * former primary is still running and would win the tie.
     */
    @ParameterizedTest
    @MethodSource("binaries")
    void aRestartedReplicaIsNotDemotedByItsFormerPrimary(RedisBinary binary) {
        try (AgentHarness harness = AgentHarness.of(binary, 2)) {
            harness.formPair();
            String runId = harness.state(0).runId();
            long epoch = harness.state(0).configEpoch();
            harness.redis.server(1).kill9();
            harness.await(1, report -> report.process() == ProcessState.GONE);
            harness.redis.server(1).restart();
            // The reports repeat the node's last known state until the node responds again.
            harness.await(
                    1,
                    report -> report.process() == ProcessState.UP
                            && report.nodeState()
                                    .filter(state -> state.linkUp() && state.synced())
                                    .isPresent());
            harness.expectDone(0, new AgentCommand.Fence());

            promote(harness, runId, new FormerPrimary(harness.id(0), epoch));

            try (RedisProbe promoted = probe(harness, 1)) {
                String nodes = promoted.command("CLUSTER", "NODES").toString();
                assertThat(nodes).contains("myself,master");
                assertThat(epoch(promoted) > epoch
                                || !nodes.contains(harness.id(0).hex()))
                        .as(nodes)
                        .isTrue();
            }
        }
    }

    /**
     * One node was promoted at the moment when the target bumped its epoch, and a third node has learned only of the
     * promotion. The third node would make the target give up its new slots and all their keys.
     */
    @ParameterizedTest
    @MethodSource("binaries")
    void slotsDoNotGoToATargetBeforeItsEpochIsAboveTheirOwners(RedisBinary binary) {
        try (AgentHarness harness = TopologyAnomaliesIT.formCluster(binary, 3, UnaryOperator.identity());
                RedisProbe source = probe(harness, 0);
                RedisProbe target = probe(harness, 1);
                RedisProbe other = probe(harness, 2)) {
            // Both nodes must bump their epoch before they receive the gossip of the other.
            Awaitility.await().atMost(Duration.ofMinutes(2)).until(() -> {
                other.command("CLUSTER", "BUMPEPOCH");
                String highest = other.clusterInfo("cluster_current_epoch");
                Awaitility.await()
                        .until(() -> Stream.of(source, target)
                                .allMatch(node -> node.clusterInfo("cluster_current_epoch")
                                        .equals(highest)));
                CompletableFuture<Object> promoted = CompletableFuture.supplyAsync(() -> bumpEpochSlowly(source));
                return bumpEpochSlowly(target).equals(promoted.join());
            });
            source.command(
                    "CLUSTER",
                    "MEET",
                    "127.0.0.1",
                    Integer.toString(harness.redis.server(2).port()));
            SlotSet slots = SlotSet.parse("100-199");
            harness.expectDone(0, new SlotCommand.CutOverSlots(slots, harness.endpoint(1), false));
            assertThat(epoch(target)).isGreaterThan(epoch(source));
            harness.awaitState(1, state -> state.slots().equals(slots));
            harness.awaitState(
                    2, state -> state.viewDigest() == harness.state(1).viewDigest());
            assertThat(harness.state(1).slots()).isEqualTo(slots);
        }
    }

    /** Bumps the epoch after a script, during which the node reads no gossip. Returns the replies. */
    private static String bumpEpochSlowly(RedisProbe node) {
        node.command("MULTI");
        node.command("EVAL", "for i = 1, 2e7 do end return 1", "0");
        node.command("CLUSTER", "BUMPEPOCH");
        return node.command("EXEC").toString();
    }

    /**
     * Until the other nodes learn of the change, they assign the yielded slots to the former primary, and make any
     * successor with a lower epoch delete the keys of these slots.
     */
    @ParameterizedTest
    @MethodSource("binaries")
    void aDemotedPrimaryNotifiesAllNodesExceptItsNewPrimary(RedisBinary binary) {
        try (AgentHarness harness = TopologyAnomaliesIT.formCluster(binary, 3, UnaryOperator.identity());
                RedisProbe former = probe(harness, 0);
                RedisProbe successor = probe(harness, 1);
                RedisProbe witness = probe(harness, 2)) {
            Awaitility.await()
                    .until(() -> !former.command("CLUSTER", "NODES").toString().contains("handshake"));
            long atSuccessor = handshakes(successor);
            long atWitness = handshakes(witness);

            harness.expectDone(0, new AgentCommand.Yield());
            harness.expectDone(0, new AgentCommand.Follow(harness.id(1)));

            Awaitility.await().until(() -> handshakes(witness) > atWitness);
            assertThat(witness.command("CLUSTER", "NODES").toString()).doesNotContain("0-16383");
            assertThat(handshakes(successor)).isEqualTo(atSuccessor);
        }
    }

    private static long handshakes(RedisProbe node) {
        return InfoReply.parse(node.command("CLUSTER", "INFO").toString())
                .number("cluster_stats_messages_meet_received", 0);
    }

    private static RedisProbe probe(AgentHarness harness, int node) {
        return new RedisProbe(harness.redis.server(node).address());
    }

    private static long epoch(RedisProbe node) {
        return Long.parseLong(node.clusterInfo("cluster_my_epoch"));
    }

    /**
     * Raises the primary's config epoch to 3 while its replica is stopped. The caller kills the primary before the
     * replica resumes.
     */
    private static void bumpEpochWithoutGossip(AgentHarness harness) {
        harness.expectDone(1, new AgentCommand.BumpEpoch(1));
        assertThat(harness.execute(1, new AgentCommand.BumpEpoch(2)).result()).isEqualTo(Result.FAILED);
        assertThat(harness.execute(1, new AgentCommand.BumpEpoch(2)).text()).contains("above 2", "STILL 2");
        try (RedisProbe probe = new RedisProbe(harness.redis.server(0).address())) {
            Awaitility.await()
                    .until(() -> probe.clusterInfo("cluster_current_epoch").equals("2"));
        }
        harness.redis.server(1).sigstop();
        harness.expectDone(0, new AgentCommand.BumpEpoch(2));
    }

    private static void promote(AgentHarness harness, String runId, FormerPrimary former) {
        AgentCommand command = new AgentCommand.Promote(
                SlotSet.all(),
                SlotSet.empty(),
                0,
                "",
                runId,
                LeaseTiming.defaults(),
                List.of(),
                List.of(former),
                Optional.empty());
        assertThat(harness.promote(1, command).result()).isEqualTo(Result.DONE);
    }
}
