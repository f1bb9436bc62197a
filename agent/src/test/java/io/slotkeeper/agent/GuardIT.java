package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.DrillFault;
import io.slotkeeper.core.protocol.DrillPermission;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ResumePoint;
import io.slotkeeper.core.protocol.SyncGuard;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/** Tests leases, peer leases, fencing and kills with real redis-server processes. */
@Tag("quick")
class GuardIT {
    private static final RedisBinary BINARY = RedisBinary.find();

    /** Lease timing that does not kill a node that stalls briefly while it is being fenced. */
    private static final LeaseTiming PATIENT = new LeaseTiming(1000, 400, 1000, 10);

    @Test
    void endorsementsOfTheReplicasAgentCarryOnWithoutAnyLease() {
        try (AgentHarness harness = AgentHarness.of(BINARY, 2)) {
            harness.formPair();
            harness.granting = false;
            AgentHarness.get(harness.vertx.timer(3000));

            assertThat(harness.heard(0))
                    .noneMatch(heard ->
                            heard.report().nodeState().filter(ReportedNodeState::fenced).isPresent());
        }
    }

    @Test
    void primaryWithoutLeaseAndEndorsementIsFencedUntilItHasALeaseAgain() {
        try (AgentHarness harness = AgentHarness.of(BINARY, 2)) {
            harness.lease = PATIENT;
            harness.formPair();
            AgentHarness.get(harness.agents.get(1).stop());
            harness.granting = false;
            long start = System.nanoTime();
            harness.awaitView(0, ReportedNodeState::fenced);

            assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(5));
            assertThat(harness.order(0, new AgentCommand.Unfence()).result()).isEqualTo(Result.FAILED);
            harness.granting = true;
            harness.awaitView(0, view -> !view.fenced());
        }
    }

    /** With min-replicas-max-lag 0 the server ignores min-replicas-to-write and accepts all writes. */
    @Test
    void aFenceHoldsWhereNoLagIsConfigured() {
        try (AgentHarness harness = AgentHarness.of(BINARY, 2);
                RedisProbe probe = new RedisProbe(harness.redis.server(0).address())) {
            harness.formPair();
            probe.command("CONFIG", "SET", "min-replicas-max-lag", "0");
            harness.done(0, new AgentCommand.Fence());
            assertThatThrownBy(() -> probe.command("SET", "foo", "bar")).hasMessageContaining("NOREPLICAS");
            harness.awaitView(0, ReportedNodeState::fenced);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"min-replicas-to-write", "min-replicas-max-lag"})
    void aFenceThatIsLiftedByHandIsSetAgain(String setting) {
        try (AgentHarness harness = AgentHarness.of(BINARY, 2);
                RedisProbe probe = new RedisProbe(harness.redis.server(0).address())) {
            harness.lease = PATIENT;
            harness.formPair();
            harness.done(0, new AgentCommand.Fence());
            String held = SyncGuard.FENCED.value();
            Awaitility.await().until(() -> probe.config("repl-diskless-sync-delay"), held::equals);

            probe.command("CONFIG", "SET", setting, "0");

            Awaitility.await().untilAsserted(() -> assertThatThrownBy(() -> probe.command("SET", "foo", "bar"))
                    .hasMessageContaining("NOREPLICAS"));
            assertThat(probe.config("repl-diskless-sync-delay")).isEqualTo(held);
        }
    }

    @Test
    void promiseIsKeptAndNotRenewedOncePromotionWasOrdered() {
        try (AgentHarness harness = AgentHarness.of(BINARY, 2)) {
            harness.formPair();
            harness.granting = false;
            AgentHarness.get(harness.vertx.timer(1500));
            AgentCommand command = new AgentCommand.Promote(SlotSet.all(), 0, "", LeaseTiming.defaults());
            CommandReply refused = harness.order(1, command);

            assertThat(refused.result()).isEqualTo(Result.REFUSED_PROMISED);
            harness.awaitView(0, ReportedNodeState::fenced);
            assertThat(harness.promoted(1, "").result()).isEqualTo(Result.DONE);
            assertThat(harness.awaitView(1, view -> view.role() == NodeRole.PRIMARY)
                            .resumePoint())
                    .as("resume point of a node that started as a primary and then became a replica")
                    .isEqualTo(ResumePoint.UNKNOWN);
        }
    }

    /** No leader has lifted the fence yet. The node state in the reply is read in the same pipeline as the takeover. */
    @Test
    void aFormerPrimaryTakesWritesWithItsTakeover() {
        try (AgentHarness harness = AgentHarness.of(BINARY, 2)) {
            harness.lease = PATIENT;
            harness.formPair();
            harness.await(0, report -> report.guardStatus().enforcesLease());
            harness.granting = false;
            AgentHarness.get(harness.agents.get(1).stop());
            harness.awaitView(0, ReportedNodeState::fenced);
            CopySlotsIT.ask(harness, 1, "CLUSTER", "FAILOVER", "TAKEOVER");
            harness.awaitView(0, view -> view.fenced() && view.role() == NodeRole.REPLICA);

            CommandReply reply = harness.promoted(
                    0, new AgentCommand.Promote(SlotSet.all(), 0, harness.view(1).runId(), LeaseTiming.ofLease(10_000)));

            assertThat(reply.result()).as(reply.text()).isEqualTo(Result.DONE);
            assertThat(reply.report().nodeState().orElseThrow().fenced()).isFalse();
        }
    }

    @Test
    void stoppedNodeIsKilledOnlyAsTheProcessThatIsMeant() {
        try (AgentHarness harness = AgentHarness.of(BINARY, 1)) {
            ReportedNodeState view = harness.awaitView(0, v -> true);
            harness.await(0, report -> report.guardStatus().canKill());
            harness.redis.server(0).sigstop();
            harness.await(0, report -> report.process() == ProcessState.HUNG);

            assertThat(harness.order(0, new AgentCommand.KillNode("another")).text()).contains("has restarted with another run ID");
            assertThat(harness.order(0, new AgentCommand.KillNode(view.runId())).result())
                    .isEqualTo(Result.DONE);
            harness.await(0, report -> report.process() == ProcessState.GONE);
            assertThat(harness.order(0, new AgentCommand.KillNode(view.runId())).result())
                    .isEqualTo(Result.DONE);
        }
    }

    @Test
    void drillsAreRefusedUnlessAllowed() {
        try (AgentHarness harness = AgentHarness.of(BINARY, 1)) {
            ReportedNodeState view = harness.awaitView(0, v -> true);
            harness.await(0, report -> report.guardStatus().canKill());
            CommandReply reply = harness.order(0, new AgentCommand.Drill(DrillFault.CRASH, view.runId(), 0, false));

            assertThat(reply.result()).isEqualTo(Result.FAILED);
            assertThat(reply.text()).contains("--allow-drills");
            assertThat(harness.redis.server(0).isAlive()).isTrue();
        }
    }

    @Test
    void aHangEndsByItselfAndACrashKills() {
        try (AgentHarness harness = new AgentHarness(BINARY, 1, UnaryOperator.identity())) {
            harness.startAgent(harness.options(0).withDrills(DrillPermission.SHARED_PROCESS));
            ReportedNodeState view = harness.awaitView(0, v -> true);
            harness.await(0, report -> report.guardStatus().canKill());
            assertThat(harness.order(0, new AgentCommand.Drill(DrillFault.CRASH, "another", 0, false))
                            .text())
                    .contains("has restarted since the drill was planned");
            assertThat(harness.order(0, new AgentCommand.Drill(DrillFault.KILL_AGENT, view.runId(), 0, true))
                            .text())
                    .contains("shares its process");
            harness.done(0, new AgentCommand.Drill(DrillFault.CRASH, view.runId(), 0, true));

            harness.done(0, new AgentCommand.Drill(DrillFault.HANG, view.runId(), 4000, false));
            harness.await(0, report -> report.process() == ProcessState.HUNG);
            harness.await(0, report -> report.process() == ProcessState.UP);
            harness.done(0, new AgentCommand.Drill(DrillFault.CRASH, view.runId(), 0, false));
            harness.await(0, report -> report.process() == ProcessState.GONE);
        }
    }

    @Test
    void nodeWithALongScriptIsBusyAndSurvives() {
        try (AgentHarness harness = AgentHarness.of(BINARY, 1)) {
            harness.awaitView(0, v -> true);
            harness.await(0, report -> report.guardStatus().canKill());
            try (RedisProbe probe = new RedisProbe(harness.redis.server(0).address())) {
                // The script's duration depends on the machine, so each attempt runs twice as long.
                for (long turns = 400_000_000; turns < 2_000_000_000 && !wasBusy(harness); turns *= 2) {
                    runToItsEnd(probe, "for i = 1, " + turns + " do end");
                }
            }
            assertThat(wasBusy(harness)).isTrue();
            harness.await(0, report -> report.process() == ProcessState.UP);
            assertThat(harness.heard(0)).noneMatch(heard -> heard.report().process() == ProcessState.HUNG);
        }
    }

    private static boolean wasBusy(AgentHarness harness) {
        return harness.heard(0).stream().anyMatch(heard -> heard.report().process() == ProcessState.BUSY);
    }

    private static void runToItsEnd(RedisProbe probe, String script) {
        try {
            probe.command("EVAL", script, "0");
        } catch (JedisConnectionException gaveUp) {
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .ignoreExceptionsInstanceOf(JedisException.class)
                    .until(() -> probe.command("PING").equals("PONG"));
        }
    }

    @Test
    void fenceRemembersTheSettingBeforeOverARestartOfTheAgent() {
        try (AgentHarness harness = AgentHarness.of(BINARY, 1);
                RedisProbe probe = new RedisProbe(harness.redis.server(0).address())) {
            harness.awaitView(0, v -> true);
            probe.command("CONFIG", "SET", "min-replicas-to-write", "2");
            harness.done(0, new AgentCommand.Fence());
            assertThat(probe.config("min-replicas-to-write")).isEqualTo("253");
            AgentHarness.get(harness.agents.remove(0).stop());

            harness.startAgent(harness.options(0));
            harness.awaitView(0, ReportedNodeState::fenced);
            harness.done(0, new AgentCommand.Unfence());
            Awaitility.await().until(() -> probe.config("min-replicas-to-write").equals("2"));
        }
    }

    @Test
    void requiredReplicasAreNoFenceAndOutliveOne() {
        try (AgentHarness harness = AgentHarness.of(BINARY, 1);
                RedisProbe probe = new RedisProbe(harness.redis.server(0).address())) {
            harness.awaitView(0, v -> true);
            harness.done(0, new AgentCommand.RequireReplicas(1));
            harness.done(0, new AgentCommand.RequireReplicas(1));
            assertThat(probe.config("min-replicas-to-write")).isEqualTo("1");
            assertThat(probe.config("min-replicas-max-lag")).isEqualTo("1");
            ReportedNodeState view = harness.awaitView(0, v -> v.replicaRequirement().required() == 1);
            assertThat(view.fenced()).isFalse();

            harness.done(0, new AgentCommand.Fence());
            assertThat(probe.config("min-replicas-to-write")).isEqualTo("254");
            harness.done(0, new AgentCommand.RequireReplicas(0));
            assertThat(probe.config("min-replicas-to-write")).isEqualTo("255");
            harness.done(0, new AgentCommand.RequireReplicas(1));
            assertThat(probe.config("min-replicas-to-write")).isEqualTo("254");
            harness.done(0, new AgentCommand.Unfence());
            assertThat(probe.config("min-replicas-to-write")).isEqualTo("1");
            harness.done(0, new AgentCommand.RequireReplicas(0));
            assertThat(probe.config("min-replicas-to-write")).isEqualTo("0");
        }
    }

    @Test
    void primaryCountsItsReplicasInTimeAsTheServerDoes() {
        try (AgentHarness harness = AgentHarness.of(BINARY, 2)) {
            harness.formPair();
            harness.awaitView(0, v -> v.replicaRequirement().goodReplicas() == 1);
            harness.redis.server(1).kill9();
            harness.awaitView(0, v -> v.replicaRequirement().goodReplicas() == 0);
        }
    }
}
