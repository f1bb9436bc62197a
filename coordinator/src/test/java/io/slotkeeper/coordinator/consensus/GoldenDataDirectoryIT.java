package io.slotkeeper.coordinator.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.DecisionRecorded;
import io.slotkeeper.core.raftlog.HistoryEntry;
import io.slotkeeper.core.raftlog.Maintenance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Opens a data directory that release 0.2.0 (commit 3d2ad089) wrote. Never change or regenerate the files: a failure here
 * means that an upgrade from that release is broken.
 *
 * <p>The files were made with the {@code slotkeeper} command of that commit: one coordinator ({@code --shards 2 --replicas
 * 1 --lease 5s}) and four agents beside Redis 7.0.15, one of them with {@code --outside}. The log is at level 1.
 *
 * <ol>
 *   <li>The cluster was formed. A user, a setting and a function library were declared, s2 was switched over, and slots
 *       0-99 were moved to s2.
 *   <li>{@code coordinator backup} and {@code coordinator restore} turned that state into the snapshot of {@code data-dir}.
 *       A running coordinator would only have taken a snapshot after 10,000 entries.
 *   <li>The log entries after the snapshot come from {@code adopt}, a failover of s1 after {@code kill -9}, a second
 *       switchover of s2, a move of slots 3000-3999, a second user and setting, {@code pause --shard s2} and {@code drain
 *       a1}.
 *   <li>{@code coordinator backup} saved the final state as {@code coordinator-backup.json}, and SIGTERM stopped the
 *       coordinator.
 * </ol>
 */
@Tag("quick")
class GoldenDataDirectoryIT {
    private static final Path GOLDEN = Path.of("src/test/resources/golden/0.2.0");

    /** SHA-256 of {@code golden-test-password}. */
    private static final String PASSWORD = "#4f225c846482c346353b99348043bbcc8eb6ce7e7d3b0bfb5b82203345fad149";

    private static final String LIBRARY = """
            #!lua name=golden
            redis.register_function{function_name='answer', callback=function() return 42 end, flags={'no-writes'}}
            """;

    @TempDir
    Path directory;

    private LogGroup group;

    @BeforeEach
    void copyDataDirectory() throws IOException {
        group = copy(GOLDEN, directory);
    }

    /** Returns a group of one coordinator, whose data directory is a copy of the golden one. */
    static LogGroup copy(Path golden, Path directory) throws IOException {
        LogGroup group = new LogGroup(directory, 1, ConsensusTuning.DEFAULT);
        Path source = golden.resolve("data-dir");
        Path target = group.options("c1").dataDir();
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.toList()) {
                Files.copy(file, target.resolve(source.relativize(file)));
            }
        }
        return group;
    }

    @AfterEach
    void stop() {
        group.close();
    }

    @Test
    void replayReachesTheStateThatTheOldReleaseHad() throws IOException {
        assertEqualsBackup(open().state(), GOLDEN);
    }

    static void assertEqualsBackup(ClusterState state, Path golden) throws IOException {
        Path backup = golden.resolve("coordinator-backup.json");
        byte[] snapshot =
                new ObjectMapper().readTree(backup.toFile()).path("backup").binaryValue();
        ClusterState expected = SnapshotFile.decode(backup, snapshot);

        // History texts are generated during replay, so a later release may word them differently.
        assertThat(state.history())
                .usingRecursiveFieldByFieldElementComparatorIgnoringFields("text")
                .isEqualTo(expected.history());
        assertThat(withoutHistory(state)).isEqualTo(withoutHistory(expected));
    }

    /** Uses literal values, because a decoding bug could affect the data directory and the backup in the same way. */
    @Test
    void hasTheExpectedContent() {
        ClusterState state = open().state();

        assertThat(state.clusterId()).isEqualTo("9e8f3af6-b431-46f3-a7c4-0e0f13a3adc9");
        assertTopology(state);
        assertMaintenance(state);
        assertHistory(state.history());
    }

    @Test
    void acceptsNewEntriesAndKeepsThemAcrossARestart() throws Exception {
        RatisConsensusLog log = open();
        log.propose(new DecisionRecorded("s1", "NOTE", "after the upgrade", 1))
                .toCompletableFuture()
                .get(20, TimeUnit.SECONDS);
        ClusterState written = log.state();
        group.stop("c1");

        assertThat(open().state()).isEqualTo(written);
        assertThat(written.history()).hasSize(31).last().returns("NOTE", HistoryEntry::code);
    }

    private RatisConsensusLog open() {
        RatisConsensusLog log = group.start("c1");
        group.awaitLeader();
        return log;
    }

    private static void assertTopology(ClusterState state) {
        assertThat(state.map().version()).isEqualTo(13);
        assertThat(state.map().shards())
                .extracting(
                        Shard::id,
                        Shard::epoch,
                        shard -> shard.slots().toString(),
                        shard -> shard.primary().agent(),
                        shard -> shard.replicas().stream().map(Node::agent).toList())
                .containsExactly(
                        tuple("s1", 2L, "100-2999,4000-8191", "a4", List.of("a1")),
                        tuple("s2", 3L, "0-99,3000-3999,8192-16383", "a2", List.of("a3")));
        assertThat(state.nodes().values())
                .extracting(Node::agent, node -> node.id().toString(), Node::host, Node::port, Node::zone)
                .containsExactlyInAnyOrder(
                        tuple("a1", "e254595dd48236b17ef491bc2f6627923e4decee", "127.0.0.1", 11132, "a"),
                        tuple("a2", "d1f6f679c69c520a146b17cf65874ef923626a4a", "127.0.0.1", 12617, "b"),
                        tuple("a3", "5bac3ae98e9ef7a9e3236f56ab47b76bd5154fb5", "127.0.0.1", 12966, "a"),
                        tuple("a4", "a694934114f8a20f74b5d2b9fad1be8bd691db75", "127.0.0.1", 11561, "b"));
        assertThat(state.map().externalAddresses()).containsOnlyKeys("a1");
        assertThat(state.map().externalAddresses().get("a1")).hasToString("redis-1.example.com:6379");
        assertThat(state.map().migrations()).isEmpty();
        assertThat(state.elections()).isEmpty();
    }

    private static void assertMaintenance(ClusterState state) {
        Maintenance maintenance = state.maintenance();
        assertThat(maintenance.pauses())
                .containsExactly(entry("s2", new Maintenance.Pause(86_400_000, "kernel upgrade")));
        assertThat(maintenance.drained().keySet())
                .map(Object::toString)
                .containsExactly("e254595dd48236b17ef491bc2f6627923e4decee");
        assertThat(state.declared().values())
                .containsExactly(
                        entry("function:golden", LIBRARY),
                        entry("setting:maxmemory-policy", "volatile-lru"),
                        entry("setting:slowlog-max-len", "77"),
                        entry("user:app", "on sanitize-payload " + PASSWORD + " ~app:* resetchannels -@all +set +get"),
                        entry("user:reader", "on ~* +get " + PASSWORD));
    }

    private static void assertHistory(List<HistoryEntry> history) {
        assertThat(history)
                .map(entry -> entry.version() + " " + entry.event() + " " + entry.code())
                .containsExactly(
                        "0 CLUSTER_INITIALIZED CLUSTER_INITIALIZED",
                        "0 NODE_REGISTERED NODE_REGISTERED",
                        "0 NODE_REGISTERED NODE_REGISTERED",
                        "0 NODE_REGISTERED NODE_REGISTERED",
                        "0 NODE_REGISTERED NODE_REGISTERED",
                        "0 OUTSIDE_ADDRESS_CHANGED OUTSIDE_ADDRESS_CHANGED",
                        "1 SHARDS_PLANNED FORMATION_PLANNED",
                        "2 SHARD_FORMED SHARD_FORMED",
                        "3 SHARD_FORMED SHARD_FORMED",
                        "3 DECLARATION_CHANGED DECLARED",
                        "3 DECLARATION_CHANGED DECLARED",
                        "3 DECLARATION_CHANGED DECLARED",
                        "4 PRIMARY_ELECTED SWITCHOVER_REQUESTED",
                        "5 PRIMARY_ACTIVATED SWITCHOVER_REQUESTED",
                        "5 OPERATION_STARTED OPERATION_STARTED",
                        "7 OPERATION_CHANGED OPERATION_DONE",
                        "7 CUSTODY_CHANGED ADOPT_REQUESTED",
                        "7 CUSTODY_CHANGED ADOPTED",
                        "8 PRIMARY_ELECTED PRIMARY_CRASHED",
                        "9 PRIMARY_ACTIVATED PRIMARY_CRASHED",
                        "9 DECISION_NOTED CONFIG_DRIFT",
                        "9 DECLARATION_CHANGED DECLARED",
                        "10 PRIMARY_ELECTED SWITCHOVER_REQUESTED",
                        "11 PRIMARY_ACTIVATED SWITCHOVER_REQUESTED",
                        "11 OPERATION_STARTED OPERATION_STARTED",
                        "13 OPERATION_CHANGED OPERATION_DONE",
                        "13 DECLARATION_CHANGED DECLARED",
                        "13 DECLARATION_CHANGED DECLARED",
                        "13 MAINTENANCE_PAUSED MAINTENANCE_PAUSE",
                        "13 NODE_DRAINED NODE_DRAINED");
    }

    private static ClusterState withoutHistory(ClusterState state) {
        return new ClusterState(
                state.clusterId(),
                state.settings(),
                state.map(),
                state.nodes(),
                state.elections(),
                state.electedEpochs(),
                List.of(),
                state.nextSequence(),
                state.featureLevel(),
                state.dataSets(),
                state.replicaRoles(),
                state.writeRules(),
                state.sentinelTargets(),
                state.membership(),
                state.operations(),
                state.unclaimedSlots(),
                state.management(),
                state.declared(),
                state.maintenance());
    }
}
