package io.slotkeeper.coordinator.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.server.protocol.TermIndex;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests Raft's rules for a follower in the cases where unpatched Ratis violates them. */
class FollowerIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private LoneFollower follower;

    @BeforeEach
    void startWithOneEntry(@TempDir Path directory) throws IOException {
        follower = new LoneFollower(directory);
        assertAcknowledged(follower.entries(1, 1), 0);
    }

    @AfterEach
    void stop() throws IOException {
        follower.close();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "the same entries again, 1, 2",
        "more entries from the same leader, 1, 4",
        "entries from the next leader, 2, 2"
    })
    void entriesAreAcknowledgedOnlyAfterTheyAreOnDisk(String description, long term, int count) {
        follower.stallDisk();
        Future<Long> first = follower.send(follower.entries(1, 2));
        await(() -> follower.lastEntry().getIndex() == 1);

        Future<Long> second = follower.send(follower.entries(term, count));
        assertThat(second)
                .as(description)
                .failsWithin(Duration.ofMillis(300))
                .withThrowableOfType(TimeoutException.class);
        follower.resumeDisk();

        assertThat(first).succeedsWithin(TIMEOUT);
        assertThat(second).succeedsWithin(TIMEOUT).isEqualTo(count - 1L);
        assertThat(follower.lastEntry()).isEqualTo(TermIndex.valueOf(term, count - 1));
    }

    @Test
    void lateEntriesOfADeposedLeaderDoNotReplaceCommittedOnes() {
        Future<Long> late = sendIntoAnElection();

        assertAcknowledged(follower.entries(2, 3).setLeaderCommit(2), 2);

        assertThat(late).succeedsWithin(TIMEOUT);
        assertThat(follower.lastEntry()).isEqualTo(TermIndex.valueOf(2, 2));
    }

    @Test
    void aCandidateThatLacksAnAcknowledgedEntryGetsNoVote() {
        Future<Long> late = sendIntoAnElection();

        boolean voted = follower.votesFor(2, TermIndex.valueOf(1, 0));

        assertThat(late).succeedsWithin(TIMEOUT).isEqualTo(voted ? -1L : 1L);
    }

    /**
     * Sends the second entry of term 1 while the server is a candidate. Ratis accepts the entry, and appends it after
     * its own vote request has timed out.
     */
    private Future<Long> sendIntoAnElection() {
        await(() -> follower.division.getInfo().isCandidate());
        Future<Long> late = follower.send(follower.entries(1, 2));
        await(() -> late.isDone() || follower.division.getInfo().isFollower());
        return late;
    }

    @Test
    void aHeartbeatDoesNotCommitTheFirstEntryOfAnotherLeader() {
        assertAcknowledged(follower.entries(2, 0).setLeaderCommit(1), -1);

        assertAcknowledged(follower.entries(2, 2).setLeaderCommit(1), 1);
        assertThat(follower.division.getRaftLog().getLastCommittedIndex()).isOne();
    }

    @Test
    void aConfigurationThatArrivesWithATruncationTakesEffect() {
        assertAcknowledged(follower.entries(2, 1).addEntries(follower.entry(2, 1, 4)), 1);

        assertThat(follower.division.getRaftConf().getCurrentPeers()).hasSize(4);
    }

    @Test
    void aRequestThatWasOvertakenLeavesTheVotersAsTheyAre() {
        assertAcknowledged(follower.entries(1, 1).addEntries(follower.entry(1, 1, 4)), 1);

        assertThat(follower.send(follower.entries(1, 1))).succeedsWithin(TIMEOUT);

        assertThat(follower.division.getRaftConf().getCurrentPeers()).hasSize(4);
    }

    @Test
    void theSnapshotOfADeposedLeaderLeavesTheVotersAsTheyAre() {
        assertAcknowledged(follower.entries(1, 1).addEntries(follower.entry(1, 1, 4)), 1);
        assertAcknowledged(follower.entries(2, 0), -1);

        assertThat(follower.sendSnapshot(1)).succeedsWithin(TIMEOUT).isEqualTo(InstallSnapshotResult.NOT_LEADER);

        assertThat(follower.division.getRaftConf().getCurrentPeers()).hasSize(4);
    }

    private void assertAcknowledged(AppendEntriesRequestProto.Builder request, long index) {
        assertThat(follower.send(request)).succeedsWithin(TIMEOUT).isEqualTo(index);
    }

    private static void await(Callable<Boolean> condition) {
        Awaitility.await().pollInterval(Duration.ofMillis(20)).atMost(TIMEOUT).until(condition);
    }
}
