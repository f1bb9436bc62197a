package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReplicationPosition;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.safety.HistoryMarker;
import io.slotkeeper.core.safety.ReplicationHistory;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServerOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the replication history in a real server's data identifies the data's age, whichever file the server
 * loads. Also tests the conditions that keep a replica from receiving newer data.
 */
class ReplicationHistoryIT {
    private static final RedisBinary BINARY = RedisBinary.find();

    @TempDir
    private Path backup;

    @ParameterizedTest(name = "AOF: {0}")
    @ValueSource(booleans = {true, false})
    void anOldFileIsNotMistakenForNewData(boolean appendOnly) throws IOException {
        try (AgentHarness harness = AgentHarness.of(BINARY, 2, options -> options.withPersistence(appendOnly))) {
            harness.formPair();
            assumeTrue(harness.awaitData(0, data -> true).history().isPresent(), "this server has no functions");
            ReplicationHistory old = written(harness, "old");
            if (!appendOnly) {
                try (RedisProbe probe = new RedisProbe(harness.redis.server(0).address())) {
                    probe.save();
                }
            }
            Path directory = harness.redis.server(0).options().directory();
            copy(directory, backup);
            ReplicationHistory newer = written(harness, "new");
            assertThat(newer.covers(old)).isTrue();
            DataReport replica =
                    harness.awaitData(1, data -> data.history().orElseThrow().covers(newer));

            String former = harness.state(0).runId();
            harness.redis.server(0).kill9();
            copy(backup, directory);
            harness.redis.server(0).restart();
            DataReport restarted = harness.awaitData(0, data -> !data.runId().equals(former));

            assertThat(restarted
                            .history()
                            .orElseThrow()
                            .covers(replica.history().orElseThrow()))
                    .isFalse();
            assertThat(replica.history()
                            .orElseThrow()
                            .covers(restarted.history().orElseThrow()))
                    .isTrue();
        }
    }

    /**
     * Simulates {@code FUNCTION DUMP} on another shard and {@code FUNCTION RESTORE} on this one. With the foreign
     * election number, this primary's data would appear newer than that of its successors.
     */
    @Test
    void theHistoryMarkerOfAnotherShardIsIgnored() {
        try (AgentHarness harness = AgentHarness.of(BINARY, 2)) {
            harness.formPair();
            assumeTrue(harness.awaitData(0, data -> true).history().isPresent(), "this server has no functions");
            written(harness, "first");
            ReplicationHistory own = written(harness, "second");
            ReplicationHistory foreign = ReplicationHistory.NONE.advancedTo("f".repeat(40), 1, own.election() + 9);

            command(harness, 0, HistoryMarker.command(foreign).toArray(String[]::new));
            ReportedNodeState before = harness.expectDone(0, new AgentCommand.Report())
                    .report()
                    .nodeState()
                    .orElseThrow();
            command(harness, 0, "SET", "k", "later");

            ReplicationPosition position = ReplicationPosition.of(before.replicationId(), before.offset());
            ReplicationHistory next = harness.awaitData(
                            0, data -> position.isBeforeMarkerIn(data.history().orElseThrow()))
                    .history()
                    .orElseThrow();
            assertThat(next.election()).isEqualTo(own.election());
            assertThat(next.points()).doesNotContainAnyElementsOf(foreign.points());
        }
    }

    /** If the replica were mistaken for empty, a primary that restarts without its data would overwrite it. */
    @Test
    void aReplicaThatServesNoStaleDataStillReportsItsData() {
        try (AgentHarness harness =
                        AgentHarness.of(BINARY, 2, options -> options.withLine("replica-serve-stale-data no"));
                RedisProbe replica = new RedisProbe(harness.redis.addresses().get(1))) {
            harness.formPair();
            assumeTrue(harness.awaitData(0, data -> true).history().isPresent(), "this server has no functions");
            ReplicationHistory written = written(harness, "only");
            harness.awaitState(1, state -> state.keys() == 100);
            harness.awaitData(
                    1, data -> data.history().filter(own -> own.covers(written)).isPresent());
            harness.redis.server(0).kill9();
            harness.awaitState(1, state -> !state.linkUp());

            AgentHarness.get(harness.agents.get(1).stop());
            harness.startAgent(
                    new AgentOptionsBuilder("a2", harness.options(1).build().redis()));

            assertThat(harness.awaitState(2, state -> true).keys()).isEqualTo(100);
            assertThat(harness.awaitData(2, data -> true).history()).get().matches(own -> own.covers(written));
            assertThat(replica.config("replica-serve-stale-data")).isEqualTo("no");
        }
    }

    /** As in an adopted cluster, nothing in the restarted server shows that Slotkeeper manages it. */
    @Test
    void aPrimaryWithAPlainRedisConfBlocksFullSyncsFromItsFirstReport() {
        try (AgentHarness harness = new AgentHarness(BINARY, 1, RedisServerOptions::withRedisDefaults)) {
            startWithoutLease(harness);
            harness.expectDone(0, new AgentCommand.Configure(NodeConfig.REQUIRED));
            harness.expectDone(0, new SlotCommand.AssignSlots(SlotSet.all(), 1));

            assertThat(firstStateAfterRestart(harness).fullSyncBlocked()).isTrue();
            assertThat(firstStateAfterRestart(harness).fullSyncBlocked())
                    .as("without a command in between")
                    .isTrue();

            harness.redis.server(0).kill9();
            harness.await(0, report -> report.process() == ProcessState.GONE);
            harness.execute(0, new AgentCommand.Release(NodeConfig.DEFAULTS, Optional.empty()));
            assertThat(firstStateAfterRestart(harness).fullSyncBlocked())
                    .as("after the release")
                    .isFalse();

            // An agent that has started together with its node is in the same state: it blocks nothing until a leader
            // sends a command.
            CommandReply configured = harness.expectDone(0, new AgentCommand.Configure(NodeConfig.REQUIRED));
            assertThat(configured.report().nodeState().orElseThrow().fullSyncBlocked())
                    .isTrue();
            assertThat(harness.expectDone(0, new AgentCommand.Report())
                            .report()
                            .nodeState()
                            .orElseThrow()
                            .config()
                            .syncDelaySeconds())
                    .isEqualTo(999_999_999);
        }
    }

    /** During a maintenance pause the leader sends no settings. */
    @Test
    void aLeaseAlsoMarksTheNodeAsManaged() {
        try (AgentHarness harness = new AgentHarness(BINARY, 1, RedisServerOptions::withRedisDefaults)) {
            startWithoutLease(harness);
            harness.expectDone(0, new SlotCommand.AssignSlots(SlotSet.all(), 1));
            assertThat(firstStateAfterRestart(harness).fullSyncBlocked()).isFalse();

            harness.grantingLeases = true;

            harness.awaitState(0, state -> state.config().syncDelaySeconds() == 999_999_999);
        }
    }

    private static void startWithoutLease(AgentHarness harness) {
        harness.grantingLeases = false;
        harness.startAgent(harness.options(0));
        harness.awaitState(0, state -> true);
    }

    private static ReportedNodeState firstStateAfterRestart(AgentHarness harness) {
        String former = harness.state(0).runId();
        harness.restart(0);
        String next =
                harness.awaitState(0, state -> !state.runId().equals(former)).runId();
        return harness.received(0).stream()
                .flatMap(received -> received.report().nodeState().stream())
                .filter(state -> state.runId().equals(next))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aReplicaThatCannotLogInReportsTheReason() {
        try (AgentHarness harness = AgentHarness.of(BINARY, 2)) {
            harness.formPair();
            command(harness, 1, "CONFIG", "SET", "masteruser", "nobody");
            command(harness, 1, "CONFIG", "SET", "masterauth", "wrong-secret");
            command(harness, 0, "CLIENT", "KILL", "TYPE", "replica");

            DataReport report =
                    harness.awaitData(1, data -> !data.linkDownReason().isEmpty());
            assertThat(report.linkDownReason()).contains("masterauth").doesNotContain("wrong-secret");
        }
    }

    @Test
    void settingsThatDefeatTheSyncGuardAreDetectedAndCorrected() {
        try (AgentHarness harness = AgentHarness.of(BINARY, 1)) {
            harness.awaitState(0, state -> true);
            harness.expectDone(0, new AgentCommand.Configure(NodeConfig.REQUIRED));
            harness.awaitState(0, ReportedNodeState::configured);
            command(harness, 0, "CONFIG", "SET", "replica-ignore-maxmemory", "no");
            harness.awaitState(0, state -> !state.configured());
            harness.expectDone(0, new AgentCommand.Configure(NodeConfig.REQUIRED));
            harness.awaitState(0, ReportedNodeState::configured);
        }
    }

    /** Writes 100 keys, and returns the replication history once it has advanced. */
    private static ReplicationHistory written(AgentHarness harness, String value) {
        ReplicationHistory before = harness.awaitData(0, data -> true).history().orElseThrow();
        for (int i = 0; i < 100; i++) {
            command(harness, 0, "SET", "k" + i, value);
        }
        return harness.awaitData(0, data -> !data.history().orElseThrow().equals(before))
                .history()
                .orElseThrow();
    }

    private static void command(AgentHarness harness, int node, String... words) {
        try (RedisProbe probe = new RedisProbe(harness.redis.server(node).address())) {
            probe.command(words);
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(from)) {
            files = all.filter(file -> !file.equals(from)).toList();
        }
        for (Path file : files) {
            Path target = to.resolve(from.relativize(file).toString());
            if (Files.isDirectory(file)) {
                Files.createDirectories(target);
            } else {
                Files.copy(file, target, StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }
}
