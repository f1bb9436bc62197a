package io.slotkeeper.coordinator.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.coordinator.consensus.workaround.VoteFile;
import io.slotkeeper.core.raftlog.ClusterState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests data directories that a crash leaves between two Ratis steps: a vote file that has not been renamed yet, and a
 * partly installed snapshot from the leader.
 */
class CrashStatesIT {
    private LogGroup group;
    private Path files;
    private ClusterState state;

    @BeforeEach
    void writeRecords(@TempDir Path directory) throws Exception {
        group = new LogGroup(directory, 1, ConsensusTuning.DEFAULT);
        RatisConsensusLog log = start();
        LogGroup.commit(log, 3);
        state = log.state();
        ConsensusOptions options = group.options("c1");
        files = options.dataDir()
                .resolve("raft")
                .resolve(options.groupId(log.group()).toString());
        group.stop("c1");
    }

    @AfterEach
    void stop() {
        group.close();
    }

    @ParameterizedTest
    @CsvSource({
        "votedFor=;term=7;, votedFor=c2;term=8;, true",
        "votedFor=;term=7;, votedFor=c2;term=7;, true",
        "votedFor=c3;term=7;, votedFor=;term=7;, false",
        "votedFor=c3;term=7;, votedFor=c2;term=6;, false",
        "votedFor=c3;term=7;, votedFor=c2;term=8, false",
        "votedFor=c3;term=7;, '', false"
    })
    void aCompleteNewerTemporaryVoteFileIsUsed(String current, String temporary, boolean isUsed) throws IOException {
        Path vote = Files.writeString(VoteFile.in(files), current.replace(';', '\n'));
        Files.writeString(vote.resolveSibling("raft-meta.tmp"), temporary.replace(';', '\n'));

        DataDirectory.open(group.options("c1"), LogGroup.FORMED).close();

        assertThat(vote).hasContent((isUsed ? temporary : current).replace(';', '\n'));
    }

    @Test
    void theLogContinuesAfterASnapshotThatIsAheadOfIt() throws Exception {
        SnapshotFile.write(files.resolve("sm/snapshot.1_100"), state);
        // Appends the space that Ratis preallocates for an open segment.
        Files.write(files.resolve("current/log_inprogress_0"), new byte[4096], StandardOpenOption.APPEND);

        LogGroup.commit(start(), 1);
        group.stop("c1");

        assertThat(start().state().nextSequence()).isEqualTo(state.nextSequence() + 1);
    }

    @Test
    void snapshotsThatWereMovedAsideAreRecovered() throws IOException {
        SnapshotFile.write(files.resolve("sm/snapshot.1_3"), state);
        Files.delete(files.resolve("current/log_inprogress_0"));
        Files.move(files.resolve("sm"), files.resolve("sm.tmp20261231-120000_000"));

        assertThat(start().state().history()).isEqualTo(state.history());
    }

    @Test
    void anEmptyConfigurationFileIsRestoredFromTheLog() throws IOException {
        Files.write(files.resolve("current/raft-meta.conf"), new byte[0]);

        assertThat(start().state().history()).isEqualTo(state.history());
    }

    @Test
    void anEmptyConfigurationFileIsRefusedIfTheLogLacksItsContent() throws IOException {
        SnapshotFile.write(files.resolve("sm/snapshot.1_100"), state);
        Files.write(files.resolve("current/raft-meta.conf"), new byte[0]);

        assertThatThrownBy(this::start)
                .isInstanceOf(DataDirectoryException.class)
                .hasMessageContaining("raft-meta.conf");
    }

    private RatisConsensusLog start() {
        RatisConsensusLog log = group.start("c1");
        group.awaitLeader();
        return log;
    }
}
