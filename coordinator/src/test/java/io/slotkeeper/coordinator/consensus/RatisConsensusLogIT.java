package io.slotkeeper.coordinator.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.slotkeeper.bus.access.ClusterFiles;
import io.slotkeeper.bus.access.ClusterIdentity;
import io.slotkeeper.bus.access.ClusterRole;
import io.slotkeeper.coordinator.consensus.ConsensusLog.NotLeaderException;
import io.slotkeeper.coordinator.consensus.ConsensusLog.UncertainProposalException;
import io.slotkeeper.local.FreePorts;
import io.slotkeeper.testkit.Certificates;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RatisConsensusLogIT {
    private static final long FIRST = 1;

    @TempDir
    Path directory;

    @Test
    void aGroupOfOneKeepsItsRecordsOverARestart() throws Exception {
        try (LogGroup group = new LogGroup(directory, 1, ConsensusTuning.DEFAULT)) {
            group.start("c1");
            group.awaitLeader();
            LogGroup.commit(group.running.get("c1"), 50);
            assertThat(group.listeners.get("c1").events).contains("gained", "applied 50");
            RatisConsensusLog stopped = group.running.get("c1");
            group.stop("c1");
            assertThat(stopped.failed().toCompletableFuture())
                    .as("a stop is not a failure")
                    .isNotDone();
            RatisConsensusLog again = group.start("c1");
            group.awaitLeader();
            assertThat(again.state().nextSequence()).isEqualTo(FIRST + 50);
            assertThat(group.listeners.get("c1").entriesAtLeadership)
                    .as("records applied before leadership was announced")
                    .isEqualTo(FIRST + 50);
        }
    }

    /** This relies on an internal Ratis field, which a later Ratis release may remove. */
    @Test
    void thePauseMonitorRunsOnlyInAGroupOfSeveralMembers() throws Exception {
        try (LogGroup group = new LogGroup(directory, 1, ConsensusTuning.DEFAULT)) {
            RatisConsensusLog first = group.start("c1");
            group.awaitLeader();
            await().until(() -> pauseMonitors() == 0);

            first.addVoter(
                    group.startAt("c2", "127.0.0.1:" + FreePorts.reserve()).self());

            await().until(() -> pauseMonitors() == 2);
        }
    }

    @Test
    void aRatisThreadThatFailsIsReportedOnlyUntilTheLogCloses() throws Exception {
        try (LogGroup group = new LogGroup(directory, 1, ConsensusTuning.DEFAULT)) {
            group.start("c1");
            group.awaitLeader();
            List<ThreadGroup> ofLeaders = Thread.getAllStackTraces().keySet().stream()
                    .filter(thread -> thread.getName().endsWith("-LeaderStateImpl"))
                    .sorted(Comparator.comparingLong(Thread::threadId))
                    .map(Thread::getThreadGroup)
                    .toList();
            assertThat(reportsFailure(ofLeaders.getLast())).isTrue();

            group.stop("c1");

            assertThat(reportsFailure(ofLeaders.getLast())).isFalse();
        }
    }

    private static boolean reportsFailure(ThreadGroup threads) {
        List<Throwable> reported = new CopyOnWriteArrayList<>();
        Throwable failure = new IllegalStateException("the log is closed");
        Thread.UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();
        Thread.setDefaultUncaughtExceptionHandler((_, uncaught) -> reported.add(uncaught));
        try {
            threads.uncaughtException(Thread.currentThread(), failure);
        } finally {
            Thread.setDefaultUncaughtExceptionHandler(before);
        }
        return reported.contains(failure);
    }

    private static long pauseMonitors() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("JvmPauseMonitor"))
                .count();
    }

    @Test
    void snapshotsReplaceTheLogAndSurviveARestart() throws Exception {
        try (LogGroup group = new LogGroup(directory, 1, LogGroup.tuning(100, 5_000))) {
            group.start("c1");
            group.awaitLeader();
            LogGroup.commit(group.running.get("c1"), 350);
            group.stop("c1");
            try (Stream<Path> files = Files.walk(directory)) {
                assertThat(files.filter(f -> f.getFileName().toString().matches("snapshot\\.\\d+_\\d+")))
                        .hasSizeBetween(1, 3);
            }
            RatisConsensusLog again = group.start("c1");
            group.awaitLeader();
            assertThat(again.state().nextSequence()).isEqualTo(FIRST + 350);
        }
    }

    @Test
    void aGroupOfThreeSurvivesTheLossOfItsLeader() throws Exception {
        try (LogGroup group = new LogGroup(directory, 3, LogGroup.tuning(40, 5_000)).startAll()) {
            String leader = group.awaitLeader();
            LogGroup.commit(group.running.get(leader), 20);
            String follower = group.followerOf(leader);
            assertNotLeader(group.running.get(follower), leader);
            group.stop(leader);
            String next = group.awaitLeader();
            assertThat(group.running.get(next).state().nextSequence()).isEqualTo(FIRST + 20);
            LogGroup.commit(group.running.get(next), 200);
            RatisConsensusLog returned = group.start(leader);
            await().atMost(Duration.ofSeconds(20)).until(() -> returned.state().nextSequence() == FIRST + 220);
        }
    }

    @Test
    void aStoppedLeaderIsReplacedBeforeTheElectionTimeout() throws Exception {
        assertLeaderReplacedQuickly(Optional.empty());
    }

    @Test
    void aStoppedLeaderIsReplacedBeforeTheElectionTimeoutWithTls() throws Exception {
        Certificates.in(directory);
        Certificates made = Certificates.member(directory, "c1", ClusterRole.COORDINATOR.unit());
        ClusterFiles files = new ClusterFiles(made.authority(), made.certificate(), made.key());
        try (ClusterIdentity identity = ClusterIdentity.read(files, ClusterRole.COORDINATOR)) {
            assertLeaderReplacedQuickly(Optional.of(identity));
        }
    }

    private void assertLeaderReplacedQuickly(Optional<ClusterIdentity> identity) throws Exception {
        ConsensusTuning longTimeout = LogGroup.withElectionTimeout(8_000);
        try (LogGroup group = new LogGroup(directory, 3, longTimeout, identity).startAll()) {
            String first = group.awaitLeader();
            String successor = group.followerOf(first);
            List<String> order = List.of("a1", first, successor, group.followerOf(first, successor));
            group.running.values().forEach(log -> log.preferAsLeader(() -> order));
            LogGroup.commit(group.running.get(first), 10);
            // With the tenth record, the successor learns that the ninth is committed. A candidate that lacks a record
            // gets no votes.
            await().atMost(Duration.ofSeconds(20))
                    .until(() -> group.running.get(successor).state().nextSequence() >= FIRST + 9);
            group.stop(first);
            await().atMost(Duration.ofSeconds(7))
                    .until(() -> group.running.get(successor).isLeader());
            assertThat(group.running.get(successor).state().nextSequence()).isEqualTo(FIRST + 10);
        }
    }

    @Test
    void aFollowerThatWasDownForLongGetsASnapshot() throws Exception {
        ConsensusTuning small = LogGroup.tuning(50, 5_000, 4096);
        try (LogGroup group = new LogGroup(directory, 3, small).startAll()) {
            String leader = group.awaitLeader();
            LogGroup.commit(group.running.get(leader), 10);
            String absent = group.followerOf(leader);
            group.stop(absent);
            LogGroup.commit(group.running.get(leader), 300);
            RatisConsensusLog returned = group.start(absent);
            await().atMost(Duration.ofSeconds(20)).until(() -> returned.state().nextSequence() == FIRST + 310);
            assertThat(group.listeners.get(absent).events)
                    .as("installed snapshots")
                    .anyMatch(event -> event.startsWith("replaced"));
            LogGroup.commit(group.running.get(leader), 5);
            group.stop(absent);
            RatisConsensusLog again = group.start(absent);
            await().atMost(Duration.ofSeconds(20)).until(() -> again.state().nextSequence() == FIRST + 315);
        }
    }

    @Test
    void theLeadershipIsHandedOver() throws Exception {
        try (LogGroup group = new LogGroup(directory, 3, ConsensusTuning.DEFAULT).startAll()) {
            String leader = group.awaitLeader();
            LogGroup.commit(group.running.get(leader), 10);
            String successor = group.running.get(leader).transferLeadership().orElseThrow();
            await().atMost(Duration.ofSeconds(20))
                    .until(() -> group.running.get(successor).isLeader());
            assertThat(group.running.get(leader).isLeader()).isFalse();
            assertThat(group.running.get(leader).transferLeadership())
                    .as("a follower has nothing to hand over")
                    .isEmpty();
        }
    }

    @Test
    void aLostDirectoryIsReplacedWithoutItsVote() throws Exception {
        ConsensusTuning small = LogGroup.tuning(50, 5_000, 4096);
        try (LogGroup group = new LogGroup(directory, 3, small).startAll()) {
            String leader = group.awaitLeader();
            LogGroup.commit(group.running.get(leader), 120);
            String lost = group.followerOf(leader);
            group.stop(lost);
            LogGroup.delete(group.options(lost).dataDir());
            RatisConsensusLog leading = group.running.get(leader);
            leading.removeVoter(lost);
            RatisConsensusLog replacement = group.startReplacement(lost);
            assertThat(replacement.isJoining()).isTrue();
            leading.addVoter(replacement.self());
            replacement.markJoined();
            LogGroup.commit(leading, 5);
            await().atMost(Duration.ofSeconds(20))
                    .until(() -> replacement.state().nextSequence() == FIRST + 125);
            group.stop(group.followerOf(leader, lost));
            // These commits need the replacement's vote.
            LogGroup.commit(leading, 5);
            group.stop(lost);
            assertThat(group.start(lost).isJoining()).isFalse();
        }
    }

    @Test
    void aReplacementContinuesAfterAnElectionInterruptsIt() throws Exception {
        try (LogGroup group = new LogGroup(directory, 3, ConsensusTuning.DEFAULT).startAll()) {
            String leader = group.awaitLeader();
            String lost = group.followerOf(leader);
            String other = group.followerOf(leader, lost);
            RatisConsensusLog first = group.running.get(leader);
            LogGroup.commit(first, 1);
            group.stop(lost);
            LogGroup.delete(group.options(lost).dataDir());
            // The change is only in the leader's log, so the same member also wins the next election.
            group.stop(other);
            assertThatThrownBy(() -> first.removeVoter(lost)).isInstanceOf(IllegalStateException.class);
            group.start(other);

            retryOnLeader(group, leading -> leading.removeVoter(lost));
            RatisConsensusLog replacement = group.startReplacement(lost);
            retryOnLeader(group, leading -> leading.addVoter(replacement.self()));

            await().atMost(Duration.ofSeconds(20))
                    .until(() -> replacement.voters().size() == 3);
        }
    }

    @Test
    void aLeaderRefusesToRemoveItself() {
        try (LogGroup group = new LogGroup(directory, 3, ConsensusTuning.DEFAULT).startAll()) {
            String leader = group.awaitLeader();
            RatisConsensusLog leading = group.running.get(leader);

            assertThatThrownBy(() -> leading.removeVoter(leader)).hasMessageContaining("the next leader");

            assertThat(leading.voters()).hasSize(3);
            assertThat(leading.failed().toCompletableFuture()).isNotDone();
        }
    }

    /** Retries a change until a leader accepts it, as a joining coordinator does. */
    private static void retryOnLeader(LogGroup group, Consumer<RatisConsensusLog> change) {
        await().atMost(Duration.ofSeconds(30))
                .ignoreException(IllegalStateException.class)
                .untilAsserted(() -> change.accept(group.running.get(group.awaitLeader())));
    }

    @Test
    void aGroupGrowsMovesAndShrinks() throws Exception {
        try (LogGroup group = new LogGroup(directory, 1, LogGroup.tuning(50, 10_000, 8 << 10))) {
            RatisConsensusLog first = group.start("c1");
            group.awaitLeader();
            LogGroup.commit(first, 120);
            for (String id : List.of("c2", "c3")) {
                RatisConsensusLog added = group.startAt(id, "127.0.0.1:" + FreePorts.reserve());
                assertThat(added.isJoining()).isTrue();
                first.addVoter(added.self());
                added.markJoined();
                LogGroup.commit(first, 5);
            }
            group.stop("c2");
            RatisConsensusLog moved = group.startAt("c2", "127.0.0.1:" + FreePorts.reserve());
            assertThat(first.voters()).extracting(Voter::id).containsExactlyInAnyOrder("c1", "c2", "c3");
            first.addVoter(moved.self());
            moved.markJoined();
            // Commits now require the member that has moved.
            group.stop("c3");
            LogGroup.commit(first, 5);
            assertThat(first.isFollowerResponding("c2")).isTrue();
            group.start("c3");
            assertThat(first.transferLeadership()).isPresent();
            String leader = group.awaitLeader();
            RatisConsensusLog leading = group.running.get(leader);
            leading.removeVoter("c1");
            group.stop("c1");
            leading.removeVoter(group.followerOf(leader));
            LogGroup.commit(leading, 5);
            assertThat(leading.voters()).containsExactly(leading.self());
            assertThat(leading.state().nextSequence()).isEqualTo(FIRST + 140);
        }
    }

    /** A crash can come between the two writes of the manifest, or before the configuration entry has arrived. */
    @Test
    void anAddedMemberStartsAgainBeforeItHasRecordedTheVoters() throws Exception {
        try (LogGroup group = new LogGroup(directory, 1, ConsensusTuning.DEFAULT)) {
            RatisConsensusLog first = group.start("c1");
            group.awaitLeader();
            RatisConsensusLog added = group.startAt("c2", "127.0.0.1:" + FreePorts.reserve());
            first.addVoter(added.self());
            added.markJoined();
            group.stop("c2");
            Path root = group.options("c2").dataDir();
            GroupManifest.of(group.options("c2"), "test", added.self().name(), GroupManifest.State.SETTLED)
                    .write(root);

            group.start("c2");

            LogGroup.commit(group.running.get(group.awaitLeader()), 5);
            await().untilAsserted(
                            () -> assertThat(GroupManifest.read(root).voters()).contains(added.self()));
        }
    }

    @Test
    void proposalsHaveAnUnknownOutcomeWhenTheQuorumIsLost() throws Exception {
        try (LogGroup group = new LogGroup(directory, 3, LogGroup.tuning(1_000, 1_000)).startAll()) {
            String leader = group.awaitLeader();
            RatisConsensusLog log = group.running.get(leader);
            List<String> followers = group.options(leader).peers().keySet().stream()
                    .filter(id -> !id.equals(leader))
                    .toList();
            CompletableFuture<Void> stopping = CompletableFuture.runAsync(() -> followers.forEach(group::stop));
            List<CompletableFuture<?>> proposals = new ArrayList<>();
            // Proposes records one after another, so that some are in the log when the quorum is lost. The proposals
            // must stop eventually, because Ratis checks its leadership only when it is idle.
            await().pollInterval(Duration.ofMillis(10))
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> {
                        proposals.add(log.propose(LogGroup.sampleRecord(1)).toCompletableFuture());
                        return stopping.isDone();
                    });
            await().atMost(Duration.ofSeconds(20)).until(() -> !log.isLeader());
            stopping.get(30, TimeUnit.SECONDS);
            List<Throwable> failures = new ArrayList<>();
            for (CompletableFuture<?> proposal : proposals) {
                failure(proposal).ifPresent(failures::add);
            }
            assertThat(failures).hasAtLeastOneElementOfType(UncertainProposalException.class);
            assertThat(failures)
                    .allMatch(failure ->
                            failure instanceof UncertainProposalException || failure instanceof NotLeaderException);
            assertThat(group.listeners.get(leader).events).contains("lost");
        }
    }

    @Test
    void aBusyLeaderWithoutAQuorumLeadsUntilItIsAskedToStepDown() throws Exception {
        try (LogGroup group = new LogGroup(directory, 3, LogGroup.tuning(1_000, 60_000)).startAll()) {
            String leader = group.awaitLeader();
            RatisConsensusLog log = group.running.get(leader);
            LogGroup.commit(log, 1);
            ScheduledExecutorService proposer = Executors.newSingleThreadScheduledExecutor();
            try {
                var busy = proposer.scheduleAtFixedRate(
                        () -> log.propose(LogGroup.sampleRecord(1)), 0, 5, TimeUnit.MILLISECONDS);
                assertThat(log.isIsolated()).isFalse();
                group.options(leader).peers().keySet().stream()
                        .filter(id -> !id.equals(leader))
                        .forEach(group::stop);
                await().atMost(Duration.ofSeconds(30)).until(log::isIsolated);
                assertThat(log.isLeader())
                        .as("Ratis does not detect the lost quorum by itself")
                        .isTrue();

                log.stepDown();
                await().atMost(Duration.ofSeconds(30)).until(() -> !log.isLeader());
                assertThat(log.isIsolated()).isFalse();
                assertThat(group.listeners.get(leader).events).contains("lost");
                assertThat(busy.isDone()).isFalse();
            } finally {
                proposer.shutdownNow();
            }
        }
    }

    /** Waits for a proposal to complete. Returns its failure, or empty if it was committed. */
    private static Optional<Throwable> failure(CompletableFuture<?> proposal) throws Exception {
        try {
            proposal.get(20, TimeUnit.SECONDS);
            return Optional.empty();
        } catch (ExecutionException e) {
            return Optional.of(e.getCause());
        }
    }

    @Test
    void theErrorForAPortInUseNamesTheFlag() throws Exception {
        try (LogGroup group = new LogGroup(directory, 1, ConsensusTuning.DEFAULT)) {
            group.start("c1");
            ConsensusOptions other =
                    new ConsensusOptions("c1", group.options("c1").peers(), directory.resolve("other"));
            assertThatThrownBy(() -> RatisConsensusLog.open(
                            other, LogGroup.FORMED, new RecordingListener(), ConsensusTuning.DEFAULT))
                    .hasMessageContaining(":" + other.port())
                    .hasMessageContaining("--raft-port");
        }
    }

    private static void assertNotLeader(ConsensusLog follower, String leader) {
        assertThatThrownBy(() -> follower.propose(LogGroup.sampleRecord(0))
                        .toCompletableFuture()
                        .get(20, TimeUnit.SECONDS))
                .cause()
                .isInstanceOfSatisfying(
                        NotLeaderException.class, e -> assertThat(e).hasMessageEndingWith("ask " + leader));
    }
}
