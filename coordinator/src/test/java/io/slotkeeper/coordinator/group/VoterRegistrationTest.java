package io.slotkeeper.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.bus.connection.ConnectionManager;
import io.slotkeeper.bus.connection.MessageTransport;
import io.slotkeeper.coordinator.PeerMessages;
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

class VoterRegistrationTest {
    private static final Voter SELF = new Voter("c2", "127.0.0.1:2");

    private final Vertx vertx = Vertx.vertx();
    private final MessageTransport transport = new ConnectionManager(vertx).transport();
    private final Map<String, String> group = new TreeMap<>(Map.of("c1", "127.0.0.1:1", "c2", SELF.address()));
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final List<String> retryReasons = new ArrayList<>();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    /**
     * A follower stops listing the lost voter as soon as the change is in its log, even if the change is not committed.
     */
    @Test
    void theRemovalOfALostVoterIsRetriedUntilALeaderConfirmsIt() {
        leaderAnswers("expel", 2);
        registration(() -> group.remove("c2")).removeLostVoter();
        assertThat(requests).containsExactly("expel", "expel", "expel");
        assertThat(retryReasons).containsExactly("not now", "not now");
    }

    @Test
    void aCoordinatorThatIsNotAVoterIsNotRemoved() {
        group.remove("c2");
        leaderAnswers("expel", 0);
        leaderAnswers("include", 0);
        VoterRegistration registration = registration(() -> {});
        registration.removeLostVoter();
        registration.register(new CompletableFuture<>());
        assertThat(requests).containsExactly("include");
    }

    /**
     * The change that adds the voter was interrupted. It continues under the next leader, which may be this same
     * coordinator.
     */
    @Test
    void aCoordinatorNeverRemovesItsOwnNewVote() {
        group.remove("c2");
        leaderAnswers("expel", 0);
        leaderAnswers("include", 1);
        registration(() -> group.put("c2", SELF.address())).register(new CompletableFuture<>());
        assertThat(requests).containsExactly("include", "include");
    }

    @Test
    void retriesStopWhenTheLogHasFailed() {
        group.remove("c2");
        leaderAnswers("include", Integer.MAX_VALUE);
        CompletableFuture<String> logFailed = new CompletableFuture<>();
        VoterRegistration registration = registration(() -> logFailed.complete("its server has stopped"));
        assertThatThrownBy(() -> registration.register(logFailed))
                .hasMessage("coordinator c2 could not become a voter: its server has stopped");
    }

    private void leaderAnswers(String action, int refusals) {
        transport.handleRequests(PeerMessages.address("c1", action), message -> {
            requests.add(action);
            return requests.size() <= refusals ? Future.failedFuture("not now") : Future.succeededFuture(new byte[0]);
        });
    }

    private VoterRegistration registration(Runnable onRetry) {
        return new VoterRegistration(transport, SELF, () -> Map.of("c1", leader()), reason -> {
            retryReasons.add(reason);
            onRetry.run();
        });
    }

    private CoordinatorInfo leader() {
        return new CoordinatorInfo(
                "c1",
                CoordinatorInfo.PROTOCOL,
                new TreeMap<>(group),
                new TreeMap<>(),
                DirectoryState.MEMBER,
                "test",
                "c1");
    }
}
