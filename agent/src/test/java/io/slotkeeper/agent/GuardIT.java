package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.DrillFault;
import io.slotkeeper.core.protocol.DrillPermission;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.ResumePoint;
import io.slotkeeper.core.protocol.SyncGuard;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/** Tests leases, peer leases, fencing and kills with real redis-server processes. */
class GuardIT {
    private static final RedisBinary BINARY = RedisBinary.find();

    /** Lease timing that does not kill a node that stalls briefly while it is being fenced. */
    private static final LeaseTiming LENIENT_TIMING = new LeaseTiming(1000, 400, 1000, 10);

    @Test
    void peerLeasesKeepAPrimaryWritableWithoutALeaderLease() {
        try (AgentHarness harness = AgentHarness.of(BINARY, 2)) {
            harness.formPair();
            harness.grantingLeases = false;
            AgentHarness.get(harness.vertx.timer(3000));

            assertThat(harness.received(0))
                    .noneMatch(received -> received.report()
                            .nodeState()
                            .filter(ReportedNodeState::fenced)
                            .isPresent());
        }
    }

    @Test
    void aPrimaryWithoutAnyLeaseIsFencedUntilItsLeaseIsRenewed() {
        try (AgentHarness harness = AgentHarness.of(BINARY, 2)) {
            harness.lease = LENIENT_TIMING;
            harness.formPair();
            AgentHarness.get(harness.agents.get(1).stop());
            harness.grantingLeases = false;
            long start = System.nanoTime();
            harness.awaitState(0, ReportedNodeState::fenced);

            assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(8));
            assertThat(harness.execute(0, new AgentCommand.Unfence()).result()).isEqualTo(Result.FAILED);
            harness.grantingLeases = true;
            harness.awaitState(0, state -> !state.fenced());
        }
    }

    /** With min-replicas-max-lag 0 the server ignores min-replicas-to-write and accepts all writes. */
    @Test
    void aFenceHoldsWhenMinReplicasMaxLagIsZero() {
        try (AgentHarness harness = AgentHarness.of(BINARY, 2);
                RedisProbe probe = new RedisProbe(harness.redis.server(0).address())) {
            harness.formPair();
            probe.command("CONFIG", "SET", "min-replicas-max-lag", "0");
            harness.expectDone(0, new AgentCommand.Fence());
            assertThatThrownBy(() -> probe.command("SET", "foo", "bar")).hasMessageContaining("NOREPLICAS");
            harness.awaitState(0, ReportedNodeState::fenced);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"min-replicas-to-write", "min-replicas-max-lag"})
    void aManuallyLiftedFenceIsSetAgain(String setting) {
        try (AgentHarness harness = AgentHarness.of(BINARY, 2);
                RedisProbe probe = new RedisProbe(harness.redis.server(0).address())) {
            harness.lease = LENIENT_TIMING;
            harness.formPair();
            harness.expectDone(0, new AgentCommand.Fence());
            String fencedDelay = SyncGuard.FENCED.value();
            Awaitility.await().until(() -> probe.config("repl-diskless-sync-delay"), fencedDelay::equals);

            probe.command("CONFIG", "SET", setting, "0");

            Awaitility.await()
                    .untilAsserted(() -> assertThatThrownBy(() -> probe.command("SET", "foo", "bar"))
                            .hasMessageContaining("NOREPLICAS"));
            assertThat(probe.config("repl-diskless-sync-delay")).isEqualTo(fencedDelay);
        }
    }

    @Test
    void aPeerLeaseIsHonouredButNotRenewedAfterAPromoteCommand() {
        try (AgentHarness harness = AgentHarness.of(BINARY, 2)) {
            harness.formPair();
            harness.grantingLeases = false;
            AgentHarness.get(harness.vertx.timer(1500));
            AgentCommand command = new AgentCommand.Promote(
                    SlotSet.all(),
                    SlotSet.empty(),
                    0,
                    "",
                    "",
                    LeaseTiming.defaults(),
                    List.of(),
                    List.of(),
                    Optional.empty());
            CommandReply refused = harness.execute(1, command);

            assertThat(refused.result()).isEqualTo(Result.REFUSED_PROMISED);
            harness.awaitState(0, state -> state.syncGuard() == SyncGuard.FENCED);
            assertThat(harness.promote(1, "").result()).isEqualTo(Result.DONE);
            assertThat(harness.awaitState(1, state -> state.role() == NodeRole.PRIMARY)
                            .resumePoint())
                    .as("resume point of a node that started as a primary and then became a replica")
                    .isEqualTo(ResumePoint.UNKNOWN);
        }
    }

    /** No leader has lifted the fence yet. The node state in the reply is read in the same pipeline as the takeover. */
    @Test
    void aFormerPrimaryAcceptsWritesImmediatelyAfterItsTakeover() {
        try (AgentHarness harness = AgentHarness.of(BINARY, 2)) {
            harness.lease = LENIENT_TIMING;
            harness.formPair();
            harness.await(0, report -> report.guardStatus().enforcesLease());
            harness.grantingLeases = false;
            AgentHarness.get(harness.agents.get(1).stop());
            harness.awaitState(0, ReportedNodeState::fenced);
            CopySlotsIT.runCommand(harness, 1, "CLUSTER", "FAILOVER", "TAKEOVER");
            harness.awaitState(0, state -> state.fenced() && state.role() == NodeRole.REPLICA);

            CommandReply reply = harness.promote(
                    0,
                    new AgentCommand.Promote(
                            SlotSet.all(),
                            SlotSet.empty(),
                            0,
                            "",
                            harness.state(1).runId(),
                            LeaseTiming.ofLease(10_000),
                            List.of(),
                            List.of(),
                            Optional.empty()));

            assertThat(reply.result()).as(reply.text()).isEqualTo(Result.DONE);
            assertThat(reply.report().nodeState().orElseThrow().fenced()).isFalse();
        }
    }

    @Test
    void aStoppedNodeIsKilledOnlyIfItsRunIdMatches() {
        try (AgentHarness harness = AgentHarness.of(BINARY, 1)) {
            ReportedNodeState state = harness.awaitState(0, v -> true);
            harness.await(0, report -> report.guardStatus().canKill());
            harness.redis.server(0).sigstop();
            harness.await(0, report -> report.process() == ProcessState.HUNG);

            assertThat(harness.execute(0, new AgentCommand.KillNode("another")).text())
                    .contains("has restarted with another run ID");
            assertThat(harness.execute(0, new AgentCommand.KillNode(state.runId()))
                            .result())
                    .isEqualTo(Result.DONE);
            harness.await(0, report -> report.process() == ProcessState.GONE);
            assertThat(harness.execute(0, new AgentCommand.KillNode(state.runId()))
                            .result())
                    .isEqualTo(Result.DONE);
        }
    }

    @Test
    void drillsAreRefusedUnlessAllowed() {
        try (AgentHarness harness = AgentHarness.of(BINARY, 1)) {
            ReportedNodeState state = harness.awaitState(0, v -> true);
            harness.await(0, report -> report.guardStatus().canKill());
            CommandReply reply = harness.execute(0, new AgentCommand.Drill(DrillFault.CRASH, state.runId(), 0, false));

            assertThat(reply.result()).isEqualTo(Result.FAILED);
            assertThat(reply.text()).contains("--allow-drills");
            assertThat(harness.redis.server(0).isAlive()).isTrue();
        }
    }

    @Test
    void aHangDrillEndsByItselfAndACrashDrillKillsTheNode() {
        try (AgentHarness harness = new AgentHarness(BINARY, 1, UnaryOperator.identity())) {
            harness.startAgent(harness.options(0).withDrills(DrillPermission.SHARED_PROCESS));
            ReportedNodeState state = harness.awaitState(0, v -> true);
            harness.await(0, report -> report.guardStatus().canKill());
            assertThat(harness.execute(0, new AgentCommand.Drill(DrillFault.CRASH, "another", 0, false))
                            .text())
                    .contains("has restarted since the drill was planned");
            assertThat(harness.execute(0, new AgentCommand.Drill(DrillFault.KILL_AGENT, state.runId(), 0, true))
                            .text())
                    .contains("shares its process");
            harness.expectDone(0, new AgentCommand.Drill(DrillFault.CRASH, state.runId(), 0, true));

            harness.expectDone(0, new AgentCommand.Drill(DrillFault.HANG, state.runId(), 4000, false));
            harness.await(0, report -> report.process() == ProcessState.HUNG);
            harness.await(0, report -> report.process() == ProcessState.UP);
            harness.expectDone(0, new AgentCommand.Drill(DrillFault.CRASH, state.runId(), 0, false));
            harness.await(0, report -> report.process() == ProcessState.GONE);
        }
    }

    @Test
    void nodeWithALongScriptIsBusyAndSurvives() {
        try (AgentHarness harness = AgentHarness.of(BINARY, 1)) {
            harness.awaitState(0, v -> true);
            harness.await(0, report -> report.guardStatus().canKill());
            try (RedisProbe probe = new RedisProbe(harness.redis.server(0).address())) {
                // The script's duration depends on the machine, so each attempt runs twice as long.
                for (long iterations = 400_000_000; iterations < 2_000_000_000 && !wasBusy(harness); iterations *= 2) {
                    runToCompletion(probe, "for i = 1, " + iterations + " do end");
                }
            }
            assertThat(wasBusy(harness)).isTrue();
            harness.await(0, report -> report.process() == ProcessState.UP);
            assertThat(harness.received(0))
                    .noneMatch(received -> received.report().process() == ProcessState.HUNG);
        }
    }

    private static boolean wasBusy(AgentHarness harness) {
        return harness.received(0).stream()
                .anyMatch(received -> received.report().process() == ProcessState.BUSY);
    }

    private static void runToCompletion(RedisProbe probe, String script) {
        try {
            probe.command("EVAL", script, "0");
        } catch (JedisConnectionException timeout) {
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .ignoreExceptionsInstanceOf(JedisException.class)
                    .until(() -> probe.command("PING").equals("PONG"));
        }
    }

    @Test
    void aFenceKeepsTheOriginalSettingAcrossAnAgentRestart() {
        try (AgentHarness harness = AgentHarness.of(BINARY, 1);
                RedisProbe probe = new RedisProbe(harness.redis.server(0).address())) {
            harness.awaitState(0, v -> true);
            probe.command("CONFIG", "SET", "min-replicas-to-write", "2");
            harness.expectDone(0, new AgentCommand.Fence());
            assertThat(probe.config("min-replicas-to-write")).isEqualTo("253");
            AgentHarness.get(harness.agents.remove(0).stop());

            harness.startAgent(harness.options(0));
            harness.awaitState(0, ReportedNodeState::fenced);
            harness.expectDone(0, new AgentCommand.Unfence());
            Awaitility.await().until(() -> probe.config("min-replicas-to-write").equals("2"));
        }
    }

    @Test
    void requiredReplicasAreNotAFenceAndSurviveAFence() {
        try (AgentHarness harness = AgentHarness.of(BINARY, 1);
                RedisProbe probe = new RedisProbe(harness.redis.server(0).address())) {
            harness.awaitState(0, v -> true);
            harness.expectDone(0, new AgentCommand.RequireReplicas(1));
            harness.expectDone(0, new AgentCommand.RequireReplicas(1));
            assertThat(probe.config("min-replicas-to-write")).isEqualTo("1");
            assertThat(probe.config("min-replicas-max-lag")).isEqualTo("1");
            ReportedNodeState state =
                    harness.awaitState(0, v -> v.replicaRequirement().required() == 1);
            assertThat(state.fenced()).isFalse();

            harness.expectDone(0, new AgentCommand.Fence());
            assertThat(probe.config("min-replicas-to-write")).isEqualTo("254");
            harness.expectDone(0, new AgentCommand.RequireReplicas(0));
            assertThat(probe.config("min-replicas-to-write")).isEqualTo("255");
            harness.expectDone(0, new AgentCommand.RequireReplicas(1));
            assertThat(probe.config("min-replicas-to-write")).isEqualTo("254");
            harness.expectDone(0, new AgentCommand.Unfence());
            assertThat(probe.config("min-replicas-to-write")).isEqualTo("1");
            harness.expectDone(0, new AgentCommand.RequireReplicas(0));
            assertThat(probe.config("min-replicas-to-write")).isEqualTo("0");
        }
    }

    @Test
    void aPrimaryCountsGoodReplicasAsTheServerDoes() {
        try (AgentHarness harness = AgentHarness.of(BINARY, 2)) {
            harness.formPair();
            harness.awaitState(0, v -> v.replicaRequirement().goodReplicas() == 1);
            harness.redis.server(1).kill9();
            harness.awaitState(0, v -> v.replicaRequirement().goodReplicas() == 0);
        }
    }
}
