package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.History;
import io.slotkeeper.testkit.HistoryChecker;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.WriteLoad;
import io.slotkeeper.testkit.WriteLoadOptions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests an agent with real Redis processes: the installed version and the embedded 6.2. */
@Tag("quick")
class AgentIT {
    /** Returns the installed server, or the one that a system property names, and the oldest supported server. */
    static Stream<RedisBinary> binaries() {
        return Stream.of(RedisBinary.find(), RedisBinary.embedded()).distinct();
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void formsAPair(RedisBinary binary) {
        try (AgentHarness harness = AgentHarness.of(binary, 2)) {
            harness.formPair();

            assertThat(harness.state(0).slots()).isEqualTo(SlotSet.all());
            assertThat(harness.state(0).configEpoch()).isEqualTo(1);
            assertThat(harness.state(1).primary()).contains(harness.id(0));
            assertThat(harness.state(1).configured()).isTrue();
            // Every command can be repeated.
            harness.expectDone(0, new SlotCommand.AssignSlots(SlotSet.all(), 1));
            harness.expectDone(1, new AgentCommand.Follow(harness.id(0)));
            assertThat(harness.execute(0, new AgentCommand.Follow(harness.id(1)))
                            .text())
                    .contains("owns slots 0-16383");
        }
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void reportsACrashImmediatelyAndPromotesTheReplica(RedisBinary binary) {
        try (AgentHarness harness = AgentHarness.of(binary, 2)) {
            harness.formPair();
            long epochBefore = harness.state(1).configEpoch();

            long killed = harness.redis.server(0).kill9();
            AgentHarness.ReceivedReport gone = harness.await(0, report -> report.process() == ProcessState.GONE);
            long goneNanos = harness.received(0).stream()
                            .filter(h -> h.report().process() == ProcessState.GONE)
                            .findFirst()
                            .orElseThrow()
                            .atNanos()
                    - killed;
            CommandReply promoted = harness.promote(1, harness.state(0).runId());

            System.out.println(
                    "kill -9 to report " + goneNanos / 1000 + " us, promotion " + promoted.tookMicros() + " us");
            assertThat(Duration.ofNanos(goneNanos))
                    .as("the crash is detected directly, not by a timeout")
                    .isLessThan(Duration.ofMillis(900));
            assertThat(gone.report().downMicros()).isPositive();
            assertThat(gone.report().nodeState()).isPresent();
            assertThat(promoted.report().nodeState().orElseThrow().role()).isEqualTo(NodeRole.PRIMARY);
            assertThat(promoted.report().nodeState().orElseThrow().slots()).isEqualTo(SlotSet.all());
            assertThat(promoted.report().nodeState().orElseThrow().configEpoch())
                    .isGreaterThan(epochBefore);
            assertThat(harness.promote(1, "").result()).isEqualTo(Result.DONE);

            harness.redis.server(0).restart();
            harness.awaitState(
                    0,
                    state -> state.role() == NodeRole.REPLICA
                            && !state.configured()
                            && state.primary().equals(Optional.of(harness.id(1))));
            harness.await(0, report -> report.process() == ProcessState.UP && report.downMicros() == 0);
        }
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void reportsAStoppedNodeAsHung(RedisBinary binary) {
        try (AgentHarness harness = AgentHarness.of(binary, 1)) {
            harness.awaitState(0, state -> true);
            long stoppedNanos = System.nanoTime();
            harness.redis.server(0).sigstop();
            AgentReport silent = harness.await(0, report -> report.process() == ProcessState.HUNG)
                    .report();
            assertThat(silent.sentNanos() - stoppedNanos).isGreaterThanOrEqualTo(1_000_000_000L);
            harness.await(0, report -> report.silentMicros() >= 1_000_000);
            harness.redis.server(0).sigcont();
            harness.await(0, report -> report.process() == ProcessState.UP && report.silentMicros() == 0);
        }
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void switchesOverWithoutLoss(RedisBinary binary) {
        try (AgentHarness harness = AgentHarness.of(binary, 2)) {
            harness.formPair();
            try (WriteLoad load = WriteLoad.start(
                    WriteLoadOptions.to(harness.redis.addresses()).withWriters(4))) {
                load.awaitMore(2000, Duration.ofSeconds(20));
                int primary = 0;
                for (int round = 0; round < 6; round++) {
                    switchOver(harness, primary, 1 - primary);
                    primary = 1 - primary;
                    load.awaitMore(500, Duration.ofSeconds(20));
                    int replica = 1 - primary;
                    harness.awaitState(replica, state -> state.synced() && state.linkUp());
                }
                History history = load.stop();
                System.out.println(history.errors() + " blocked " + history.blockedMillis());
                assertThat(new HistoryChecker(harness.redis.addresses())
                                .check(history)
                                .clean())
                        .isTrue();
            }
        }
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void aFencedPrimaryBlocksFullSyncs(RedisBinary binary) {
        try (AgentHarness harness = AgentHarness.of(binary, 2);
                RedisProbe primary = new RedisProbe(harness.redis.addresses().get(0))) {
            harness.formPair();
            harness.expectDone(0, new AgentCommand.Fence());
            Awaitility.await().until(() -> primary.config("repl-diskless-sync-delay"), "999999997"::equals);

            harness.redis.server(1).restartEmpty();
            Awaitility.await()
                    .until(() ->
                            primary.command("INFO", "replication").toString().contains("wait_bgsave"));
            assertThat(harness.expectDone(0, new AgentCommand.Report())
                            .report()
                            .nodeState()
                            .orElseThrow()
                            .fullSyncBlocked())
                    .as("the node is not mistaken for a restarted primary")
                    .isFalse();

            Guard ofNextEpoch = new Guard(1, "s1", 2, Long.MAX_VALUE);
            // The agent refuses Unfence while the node has no lease.
            Awaitility.await()
                    .until(() -> harness.execute(0, new AgentCommand.Unfence(), ofNextEpoch)
                                    .result()
                            == Result.DONE);
            Awaitility.await()
                    .until(() ->
                            primary.command("INFO", "replication").toString().contains("state=online"));
            assertThat(primary.config("repl-diskless-sync-delay")).isEqualTo("0");
        }
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void aLateAllowSyncDoesNotApplyToARestartedNode(RedisBinary binary) {
        try (AgentHarness harness = AgentHarness.of(binary, 1)) {
            String runId = harness.awaitState(0, state -> true).runId();
            Guard late = allowSyncGuard(harness);
            harness.redis.server(0).restart();
            harness.awaitState(0, state -> !state.runId().equals(runId));

            assertThat(harness.execute(0, new AgentCommand.AllowSync(), late).result())
                    .isEqualTo(Result.FAILED);
            assertThat(harness.state(0).fullSyncBlocked()).isTrue();
            assertThat(harness.execute(0, new AgentCommand.AllowSync(), allowSyncGuard(harness))
                            .result())
                    .isEqualTo(Result.DONE);
        }
    }

    private static Guard allowSyncGuard(AgentHarness harness) {
        long reported =
                harness.expectDone(0, new AgentCommand.Report()).report().sentNanos();
        return new Guard(1, "s1", 1, reported + AgentCommand.AllowSync.VALIDITY_NANOS);
    }

    private static void switchOver(AgentHarness harness, int from, int to) {
        long start = System.nanoTime();
        long offset =
                harness.expectDone(from, new AgentCommand.PauseWrites(1000)).offset();
        harness.expectDone(
                to,
                new AgentCommand.Promote(
                        SlotSet.all(),
                        SlotSet.empty(),
                        offset,
                        "",
                        harness.state(from).runId(),
                        LeaseTiming.defaults(),
                        List.of(),
                        List.of(),
                        Optional.empty()));
        long promoted = System.nanoTime();
        CommandReply resumed = harness.expectDone(from, new AgentCommand.ResumeWrites(true));
        System.out.println("switchover " + (promoted - start) / 1000 + " us to promotion, "
                + (System.nanoTime() - start) / 1000 + " us in all");
        assertThat(resumed.report().nodeState().orElseThrow().role()).isEqualTo(NodeRole.REPLICA);
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void fencesAndUnfences(RedisBinary binary) {
        try (AgentHarness harness = AgentHarness.of(binary, 1)) {
            harness.awaitState(0, state -> true);
            harness.expectDone(0, new SlotCommand.AssignSlots(SlotSet.all(), 1));
            harness.awaitState(0, ReportedNodeState::clusterOk);
            try (RedisProbe probe = new RedisProbe(harness.redis.server(0).address())) {
                String before = probe.config("min-replicas-to-write");
                assertThat(harness.expectDone(0, new AgentCommand.Fence())
                                .report()
                                .nodeState()
                                .orElseThrow()
                                .fenced())
                        .isTrue();
                harness.expectDone(0, new AgentCommand.Fence());
                assertThat(probe.config("min-replicas-to-write")).isEqualTo("255");
                // A command with the same epoch as the fence was sent before the fence.
                assertThat(harness.execute(0, new AgentCommand.Unfence()).result())
                        .isEqualTo(Result.FAILED);
                assertThat(probe.config("min-replicas-to-write")).isEqualTo("255");
                assertThat(harness.execute(0, new AgentCommand.Unfence(), new Guard(1, "s1", 2, Long.MAX_VALUE))
                                .report()
                                .nodeState()
                                .orElseThrow()
                                .fenced())
                        .isFalse();
                assertThat(probe.config("min-replicas-to-write")).isEqualTo(before);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void aPrimaryYieldsItsSlotsAndBecomesAReplica(RedisBinary binary) {
        try (AgentHarness harness = AgentHarness.of(binary, 2)) {
            harness.formPair();
            try (RedisProbe probe = new RedisProbe(harness.redis.server(0).address())) {
                probe.command("SET", "foo", "bar");
                harness.expectDone(0, new AgentCommand.Fence());

                CommandReply refused = harness.execute(0, new AgentCommand.Yield());
                assertThat(refused.result()).isEqualTo(Result.FAILED);
                assertThat(refused.text()).contains("the node has replicas");
                assertThat(probe.command("CLUSTER", "COUNTKEYSINSLOT", "12182")).isEqualTo(1L);

                harness.redis.server(1).kill9();
                Awaitility.await().until(() -> probe.info("connected_slaves").equals("0"));
                probe.command("CONFIG", "SET", "maxmemory", "1");
                // A switchover leaves its pause in place if gossip does not demote the former primary.
                harness.expectDone(0, new AgentCommand.PauseWrites(60_000));
                CommandReply yielded = harness.expectDone(0, new AgentCommand.Yield());
                probe.command("CONFIG", "SET", "maxmemory", "0");

                ReportedNodeState after = yielded.report().nodeState().orElseThrow();
                assertThat(after.slots()).isEqualTo(SlotSet.empty());
                assertThat(after.keys()).isZero();
                assertThat(after.fenced()).isTrue();
                harness.expectDone(0, new AgentCommand.Yield());
                assertThat(probe.command("CLUSTER", "COUNTKEYSINSLOT", "12182")).isEqualTo(0L);
            }
            String before = harness.state(1).runId();
            harness.redis.server(1).start();
            harness.awaitState(1, state -> !state.runId().equals(before) && state.role() == NodeRole.REPLICA);
            // A replica has no slots to yield.
            harness.expectDone(1, new AgentCommand.Yield());
            assertThat(harness.promote(1, SlotSet.empty(), "").result()).isEqualTo(Result.DONE);
            // Redis refuses CLUSTER REPLICATE until the node has learned that node 1 is a primary.
            await().until(() ->
                    harness.execute(0, new AgentCommand.Follow(harness.id(1))).result() == Result.DONE);
        }
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void refusesStaleAndExpiredCommands(RedisBinary binary) {
        try (AgentHarness harness = AgentHarness.of(binary, 1)) {
            harness.awaitState(0, state -> true);
            AgentCommand report = new AgentCommand.Report();
            assertThat(harness.execute(0, report, new Guard(5, "s2", 3, Long.MAX_VALUE))
                            .result())
                    .isEqualTo(Result.DONE);
            CommandReply oldTerm = harness.execute(0, report, new Guard(4, "s2", 9, Long.MAX_VALUE));
            assertThat(oldTerm.result()).isEqualTo(Result.REFUSED_STALE);
            assertThat(oldTerm.text()).contains("term 4", "term 5");
            CommandReply oldEpoch = harness.execute(0, report, new Guard(5, "s2", 2, Long.MAX_VALUE));
            assertThat(oldEpoch.result()).isEqualTo(Result.REFUSED_STALE);
            assertThat(oldEpoch.text()).contains("epoch 2", "epoch 3");
            CommandReply late = harness.execute(0, report, new Guard(5, "s2", 3, System.nanoTime() - 1_000_000));
            assertThat(late.result()).isEqualTo(Result.REFUSED_LATE);
            // Promoting a primary that does not own the slots fails.
            harness.term = 5;
            CommandReply withoutSlots = harness.promote(0, "");
            assertThat(withoutSlots.result()).isEqualTo(Result.FAILED);
            assertThat(withoutSlots.text()).contains("it owns none of the slots 0-16383");
        }
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void protectsReplicasFromAnEmptyRestartedPrimary(RedisBinary binary) {
        try (AgentHarness harness = new AgentHarness(binary, 2, options -> options.withSyncGuard(false))) {
            harness.startAgent(harness.options(0));
            harness.startAgent(harness.options(1));
            harness.formPair();
            try (RedisProbe probe = new RedisProbe(harness.redis.server(0).address());
                    RedisProbe replica = new RedisProbe(harness.redis.server(1).address())) {
                for (int i = 0; i < 100; i++) {
                    probe.command("SET", "key" + i, "value");
                }
                harness.awaitState(1, state -> state.keys() == 100);
                // Keep the replica disconnected: nothing protects a replica that reconnects before the primary's agent
                // does.
                replica.command("CONFIG", "SET", "masterauth", "not yet");
                harness.redis.server(0).restartEmpty();
                harness.awaitState(
                        0, state -> state.role() == NodeRole.PRIMARY && state.keys() == 0 && state.fullSyncBlocked());
                replica.command("CONFIG", "SET", "masterauth", "");
                // The replica can log in again and requests a full sync, which the primary blocks.
                harness.awaitState(1, state -> !state.linkUp());
                Awaitility.await()
                        .during(Duration.ofSeconds(8))
                        .atMost(Duration.ofSeconds(20))
                        .until(() -> replica.dbSize() == 100);
                CommandReply promoted = harness.promote(1, harness.state(0).runId());
                assertThat(promoted.report().nodeState().orElseThrow().keys()).isEqualTo(100);
            }
        }
    }
}
