package io.slotkeeper.coordinator.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.FeatureLevel;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.HistoryEntry;
import io.slotkeeper.core.safety.DataSet;
import io.slotkeeper.core.safety.ReplicationHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Opens a data directory and a history marker that release 0.4.0 (commit 9e22e78f) wrote. Never change or regenerate the
 * files: a failure here means that an upgrade from that release is broken.
 *
 * <p>The files were made with the {@code slotkeeper} command of that commit: one coordinator ({@code --replicas 1 --lease
 * 5s}) and the group {@code jobs} on Redis 7.0.15. The log is at level 3.
 *
 * <ol>
 *   <li>The group was formed. {@code coordinator backup} and {@code coordinator restore} turned that state into the snapshot.
 *   <li>The later log entries come from {@code adopt}, a {@code failover} that lost writes, and a {@code backup}.
 *   <li>{@code history-marker.lua} is the function library in the new primary's data at that time.
 *   <li>{@code coordinator backup} saved the final state as {@code coordinator-backup.json}, and SIGTERM stopped the coordinator.
 * </ol>
 */
@Tag("quick")
class GoldenDataSetDirectoryIT {
    private static final Path GOLDEN = Path.of("src/test/resources/golden/0.4.0");
    private static final String FIRST_STREAM = "5c082cbd8241";
    private static final String SECOND_STREAM = "565ce73b76a6";

    @Test
    void opensWholeAndKnowsTheIdentityOfTheData(@TempDir Path directory) throws IOException {
        try (LogGroup group = GoldenDataDirectoryIT.copy(GOLDEN, directory)) {
            RatisConsensusLog log = group.start("c1");
            group.awaitLeader();
            ClusterState state = log.state();

            GoldenDataDirectoryIT.assertEqualsBackup(state, GOLDEN);
            Shard jobs = state.map().shard("jobs").orElseThrow();
            assertThat(state.clusterId()).isEqualTo("a227a5c5-dce5-42f9-b80c-472c81cd6985");
            assertThat(state.featureLevel()).isEqualTo(FeatureLevel.V0_4);
            assertThat(state.map().version()).isEqualTo(5);
            assertThat(jobs.epoch()).isEqualTo(2);
            assertThat(jobs.primary().agent()).isEqualTo("a2");
            assertThat(state.history()).map(HistoryEntry::code).contains("SETTINGS_REPLACED", "LOST_WRITES_SAVED");
            DataSet data = state.dataSets().get("jobs");
            assertThat(data.streams()).containsExactly(FIRST_STREAM, SECOND_STREAM);
            assertThat(data.marked()).isTrue();
        }
    }

    @Test
    void theHistoryMarkerNamesTheSameStreams() throws IOException {
        ReplicationHistory history = ReplicationHistory.parse(Files.readString(GOLDEN.resolve("history-marker.lua")));

        assertThat(history.points())
                .containsExactly(
                        new ReplicationHistory.Point(FIRST_STREAM, 678, 1),
                        new ReplicationHistory.Point(SECOND_STREAM, 1348, 1_931_801_309_275_488_258L));
        assertThat(history.survivedElection()).isEqualTo(1);
    }
}
