package io.slotkeeper.coordinator.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.LayoutRecord.ClusterInitialized;
import io.slotkeeper.core.raftlog.ManagementMode;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Restores a new group from the backup of a former group. Its members get the same state as if they had applied every
 * record.
 */
class LogBackupIT {
    private static final ConsensusTuning TUNING = ConsensusTuning.DEFAULT;

    @TempDir
    Path directory;

    @Test
    void aGroupOfThreeStartsFromTheBackupOfASingleCoordinator() throws Exception {
        ClusterState state = history();
        byte[] backup = SnapshotFile.encode(state);
        try (LogGroup three = new LogGroup(directory.resolve("three"), 3, TUNING)) {
            for (String id : new String[] {"c1", "c2", "c3"}) {
                DataDirectory.restore(three.options(id), SnapshotFile.decode(Path.of("backup"), backup));
            }
            three.startAll();
            String leader = three.awaitLeader();
            ConsensusLog log = three.running.get(leader);
            assertThat(log.state().history()).startsWith(state.history().get(0));
            assertThat(log.state().management().mode()).isEqualTo(ManagementMode.OBSERVING);
            LogGroup.commit(log, 3);

            String name = GroupManifest.read(three.options(leader).dataDir()).group();
            String lost = three.followerOf(leader);
            three.stop(lost);
            LogGroup.delete(three.options(lost).dataDir());
            log.removeVoter(lost);
            RatisConsensusLog replacement = three.startReplacement(lost, name);
            log.addVoter(replacement.self());
            Awaitility.await()
                    .atMost(30, TimeUnit.SECONDS)
                    .untilAsserted(() -> assertThat(replacement.state()).isEqualTo(log.state()));
        }
    }

    @Test
    void aTruncatedBackupAndANonEmptyDirectoryAreRefused() throws Exception {
        byte[] backup = SnapshotFile.encode(history());
        assertThatThrownBy(() -> SnapshotFile.decode(Path.of("backup"), Arrays.copyOf(backup, backup.length - 1)))
                .isInstanceOf(DataDirectoryException.class);
        ConsensusOptions used = new LogGroup(directory, 1, TUNING).options("c1");
        assertThatThrownBy(() -> DataDirectory.restore(used, SnapshotFile.decode(Path.of("backup"), backup)))
                .hasMessageContaining("it already contains a coordinator's Raft log");
    }

    private ClusterState history() throws Exception {
        try (LogGroup one = new LogGroup(directory, 1, TUNING)) {
            RatisConsensusLog log = one.start("c1");
            one.awaitLeader();
            log.propose(new ClusterInitialized("c-1", new ClusterSettings(3, 1), 1))
                    .toCompletableFuture()
                    .get(20, TimeUnit.SECONDS);
            LogGroup.commit(log, 5);
            return log.state();
        }
    }
}
