package io.slotkeeper.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.bus.line.ConnectionManager;
import io.slotkeeper.bus.line.MessageTransport;
import io.slotkeeper.coordinator.consensus.Admission.DirectoryState;
import io.slotkeeper.coordinator.consensus.Voter;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class VoteClaimTest {
    private static final Voter SELF = new Voter("c2", "127.0.0.1:2");

    private final Vertx vertx = Vertx.vertx();
    private final MessageTransport lines = new ConnectionManager(vertx).transport();
    private final Map<String, String> group = new TreeMap<>(Map.of("c1", "127.0.0.1:1", "c2", SELF.address()));
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final List<String> pauses = new ArrayList<>();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    /**
     * A follower stops listing the lost voter as soon as the change is in its log, even if the change is not committed.
     */
    @Test
    void theLostOneIsDisplacedUntilALeaderHasConfirmedIt() {
        leaderAnswers("expel", 2);
        claim(() -> group.remove("c2")).removeLostVoter();
        assertThat(asked).containsExactly("expel", "expel", "expel");
        assertThat(pauses).containsExactly("not now", "not now");
    }

    @Test
    void nobodyIsDisplacedWhoHasNoVote() {
        group.remove("c2");
        leaderAnswers("expel", 0);
        leaderAnswers("include", 0);
        VoterRegistration claim = claim(() -> {});
        claim.removeLostVoter();
        claim.register(new CompletableFuture<>());
        assertThat(asked).containsExactly("include");
    }

    /**
     * The change that adds the voter was interrupted. It continues under the next leader, which may be this same
     * coordinator.
     */
    @Test
    void nobodyGivesUpItsOwnVote() {
        group.remove("c2");
        leaderAnswers("expel", 0);
        leaderAnswers("include", 1);
        claim(() -> group.put("c2", SELF.address())).register(new CompletableFuture<>());
        assertThat(asked).containsExactly("include", "include");
    }

    @Test
    void oneWhoseLogHasEndedAsksNoMore() {
        group.remove("c2");
        leaderAnswers("include", Integer.MAX_VALUE);
        CompletableFuture<String> logFailed = new CompletableFuture<>();
        VoterRegistration claim = claim(() -> logFailed.complete("its server has stopped"));
        assertThatThrownBy(() -> claim.register(logFailed))
                .hasMessage("coordinator c2 could not become a voter: its server has stopped");
    }

    private void leaderAnswers(String what, int refusals) {
        lines.handleRequests(CoordinatorGroup.address("c1", what), message -> {
            asked.add(what);
            return asked.size() <= refusals ? Future.failedFuture("not now") : Future.succeededFuture(new byte[0]);
        });
    }

    private VoterRegistration claim(Runnable meanwhile) {
        return new VoterRegistration(lines, SELF, () -> Map.of("c1", leader()), reason -> {
            pauses.add(reason);
            meanwhile.run();
        });
    }

    private CoordinatorInfo leader() {
        return new CoordinatorInfo(
                "c1", CoordinatorInfo.PROTOCOL, new TreeMap<>(group), new TreeMap<>(), DirectoryState.MEMBER, "test", "c1");
    }
}
