package io.slotkeeper.coordinator.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import io.slotkeeper.coordinator.consensus.workaround.VoteFile;
import io.slotkeeper.testkit.net.SmallDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a full disk. The coordinator that cannot write its log reports the failure, and the others continue. */
@Tag("faults")
class FullDiskIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final ConsensusTuning SMALL_SEGMENTS = LogGroup.tuning(10_000, 2_000, 4096);

    @TempDir
    Path directory;

    private final Map<String, SmallDisk> disks = new HashMap<>();
    private LogGroup group;

    /**
     * A Ratis thread exits with an exception when a leader's log has failed. That exception would fail any running
     * Awaitility wait.
     */
    @BeforeAll
    static void letThreadsOfAFailedLogEnd() {
        Awaitility.doNotCatchUncaughtExceptionsByDefault();
    }

    @AfterAll
    static void watchAllThreadsAgain() {
        Awaitility.catchUncaughtExceptionsByDefault();
    }

    @BeforeEach
    void mount() throws Exception {
        assumeThat(SmallDisk.missing()).as("small disks").isEmpty();
        for (String id : new String[] {"c1", "c2", "c3"}) {
            SmallDisk disk = SmallDisk.create(4);
            disks.put(id, disk);
            Files.createSymbolicLink(
                    directory.resolve(id), Files.createDirectory(disk.path().resolve("data")));
        }
        group = new LogGroup(directory, 3, SMALL_SEGMENTS).startAll();
    }

    @AfterEach
    void unmount() {
        if (group != null) {
            group.close();
        }
        disks.values().forEach(SmallDisk::close);
    }

    @Test
    void aLeaderWithAFullDiskFailsAndTheOthersContinue() throws Exception {
        String full = group.awaitLeader();
        LogGroup.commit(group.running.get(full), 10);
        disks.get(full).fill();
        assertThatThrownBy(() -> LogGroup.commit(group.running.get(full), 1_000))
                .isInstanceOf(ExecutionException.class);
        long committed = group.running.get(full).state().nextSequence();
        String reason = group.running.get(full).failed().toCompletableFuture().get();
        assertThat(reason)
                .contains("cannot be written any more", "No space left on device", "Free up space")
                .contains(directory.resolve(full).toString());
        assertThat(directory.resolve(full).resolve(DiskReserve.FILE)).doesNotExist();
        group.stop(full);

        String next = group.awaitLeader();
        LogGroup.commit(group.running.get(next), 50);
        long end = group.running.get(next).state().nextSequence();
        assertThat(end).isGreaterThanOrEqualTo(committed + 50);

        disks.get(full).free();
        RatisConsensusLog returned = group.start(full);
        await().atMost(TIMEOUT).until(() -> returned.state().nextSequence() == end);
        assertThat(returned.failed().toCompletableFuture()).isNotDone();
        assertThat(directory.resolve(full).resolve(DiskReserve.FILE)).isRegularFile();
    }

    /**
     * The log is preallocated and does not notice the full disk. The vote file is not, so writing a vote would destroy
     * the file that stores the term.
     */
    @Test
    void anIdleCoordinatorWithAFullDiskFailsBeforeItVotesAndCannotRestart() throws Exception {
        String leader = group.awaitLeader();
        String full = group.followerOf(leader);
        LogGroup.commit(group.running.get(leader), 1);
        long end = group.running.get(leader).state().nextSequence();
        await().atMost(TIMEOUT).until(() -> group.running.get(full).state().nextSequence() == end);

        disks.get(full).fill();
        assertThat(group.running.get(full).failed())
                .succeedsWithin(TIMEOUT)
                .asString()
                .contains("Free up space");
        group.stop(full);
        assertThatThrownBy(() -> group.start(full)).hasMessageContaining("its disk is full");

        disks.get(full).free();
        RatisConsensusLog returned = group.start(full);
        await().atMost(TIMEOUT).until(() -> returned.state().nextSequence() == end);
    }

    @Test
    void anElectionOnAFullDiskLosesNeitherTheTermNorTheDirectory() throws Exception {
        String leader = group.awaitLeader();
        String full = group.followerOf(leader);
        LogGroup.commit(group.running.get(leader), 1);
        long end = group.running.get(leader).state().nextSequence();
        await().atMost(TIMEOUT).until(() -> group.running.get(full).state().nextSequence() == end);
        long term = group.running.get(full).term();
        Path vote = voteFile(full);
        // Hard links keep the blocks allocated, as if another process took all space that becomes free.
        Path disk = disks.get(full).path();
        Files.createLink(disk.resolve("room-of-vote"), vote);
        Files.createLink(disk.resolve("room-of-spare"), directory.resolve(full).resolve(DiskReserve.FILE));
        disks.get(full).fill();

        group.stop(leader);
        await().atMost(TIMEOUT).until(() -> Files.size(vote) == 0);
        group.stop(group.followerOf(full));
        group.stop(full);

        assertThat(vote).content().contains("votedFor=" + full);
        disks.get(full).free();
        RatisConsensusLog returned = group.start(full);
        assertThat(returned.term()).isGreaterThan(term);
        group.start(leader);
        await().atMost(TIMEOUT).until(() -> returned.state().nextSequence() == end);
    }

    /** This state results from a disk that was full only between two checks. */
    @Test
    void aCoordinatorThatLostItsVoteFileStopsAndKeepsTheTerm() throws Exception {
        String leader = group.awaitLeader();
        group.stop(group.followerOf(leader));
        group.stop(group.followerOf(leader));
        long term = group.running.get(leader).term();

        Files.write(voteFile(leader), new byte[0]);

        assertThat(group.running.get(leader).failed())
                .succeedsWithin(TIMEOUT)
                .asString()
                .contains("the Raft term and vote could not be written");
        group.stop(leader);
        assertThat(group.start(leader).term()).isEqualTo(term);
    }

    private Path voteFile(String id) {
        String name = group.options(id).groupId("test").toString();
        return VoteFile.in(directory.resolve(id).resolve("raft").resolve(name));
    }

    @Test
    void aFollowerWithAFullDiskFailsWithoutBlockingTheLeader() throws Exception {
        String leader = group.awaitLeader();
        String full = group.followerOf(leader);
        disks.get(full).fill();
        LogGroup.commit(group.running.get(leader), 300);
        await().atMost(TIMEOUT)
                .until(() ->
                        group.running.get(full).failed().toCompletableFuture().isDone());
        assertThat(group.running.get(leader).isLeader()).isTrue();
        group.stop(full);
        disks.get(full).free();
        RatisConsensusLog returned = group.start(full);
        long end = group.running.get(leader).state().nextSequence();
        await().atMost(TIMEOUT).until(() -> returned.state().nextSequence() == end);
    }
}
