package io.slotkeeper.coordinator.control;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.bus.line.ConnectionManager;
import io.slotkeeper.bus.line.MessageTransport;
import io.slotkeeper.coordinator.consensus.ConsensusLog;
import io.slotkeeper.core.context.ControlEvent;
import io.slotkeeper.core.context.Effect;
import io.slotkeeper.core.protocol.AddressNames;
import io.slotkeeper.core.protocol.FeatureLevel;
import io.slotkeeper.core.record.ApplyOutcome;
import io.slotkeeper.core.record.ClusterState;
import io.slotkeeper.core.record.SlotMapRecord;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** In these tests, coordinator c1 is the leader in term 7, or considers itself the leader. */
class LeadershipCheckTest {
    private static final ControlEvent CONFIRMED = new ControlEvent.LeadershipConfirmed(3, 0);
    private static final ControlEvent DOUBTED = new ControlEvent.LeadershipUnconfirmed(3);

    private final Vertx vertx = Vertx.vertx();
    private final MessageTransport lines = new ConnectionManager(vertx).transport();
    private final BlockingQueue<ControlEvent> told = new LinkedBlockingQueue<>();
    private volatile boolean isolated;
    private final AtomicInteger resigned = new AtomicInteger();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void aloneItIsConfirmedWithoutAsking() {
        assertThat(check(new Leader(7, true), "c1"))
                .isEqualTo(new ControlEvent.LeadershipConfirmed(3, FeatureLevel.LATEST));
    }

    @Test
    void theFeatureLevelIsTheLowestThatAnyCoordinatorAnnounces() {
        answers("c2", "7 1");
        assertThat(check(new Leader(7, true), "c1", "c2"))
                .isEqualTo(new ControlEvent.LeadershipConfirmed(3, FeatureLevel.V0_2));
        assertThat(check(new Leader(7, true), "c1", "c2", "c3")).isEqualTo(CONFIRMED);
        answers("c2", "7 0");
        assertThat(check(new Leader(7, true), "c1", "c2")).isEqualTo(CONFIRMED);
    }

    @Test
    void whoKeepsTheWayBackHasNothingWrittenThatTheReleaseBeforeCannotRead() {
        answers("c2", "7 1");
        assertThat(check(FeatureLevel.ROLLBACK, new Leader(7, true), "c1", "c2"))
                .isEqualTo(new ControlEvent.LeadershipConfirmed(3, FeatureLevel.ROLLBACK));
    }

    @Test
    void theAnswerHasTermAndLevel() {
        ControlPorts ports = new ControlPorts(
                "c1",
                () -> Set.of("c1"),
                FeatureLevel.LATEST,
                lines,
                new Inbox(),
                new Leader(7, true),
                null,
                state -> {});
        new LeadershipCheck(lines, ports, told::add).serve();

        assertThat(lines.request(AddressNames.term("c1"), new byte[1], 1000).await())
                .isEqualTo(("7 " + FeatureLevel.LATEST).getBytes(US_ASCII));
    }

    @Test
    void whoDoesNotLeadInThatTermConfirmsNothing() {
        assertThat(check(new Leader(7, false), "c1")).isEqualTo(DOUBTED);
        assertThat(check(new Leader(8, true), "c1")).isEqualTo(DOUBTED);
    }

    @Test
    void majorityOfThreeIsEnough() {
        knows("c2", 7);
        knows("c3", 9);
        assertThat(check(new Leader(7, true), "c1", "c2", "c3")).isEqualTo(CONFIRMED);
    }

    @Test
    void whoHasNotHeardOfTheTermYetHasVotedInNoHigherOne() {
        knows("c2", 6);
        assertThat(check(new Leader(7, true), "c1", "c2", "c3")).isEqualTo(CONFIRMED);
    }

    @Test
    void higherTermsOfAMajorityEndIt() {
        knows("c2", 8);
        knows("c3", 8);
        assertThat(check(new Leader(7, true), "c1", "c2", "c3")).isEqualTo(DOUBTED);
    }

    @Test
    void silenceOfTheOthersConfirmsNothing() {
        lines.handleRequests(
                AddressNames.term("c2"), question -> Promise.<byte[]>promise().future());
        assertThat(check(new Leader(7, true), "c1", "c2", "c3")).isEqualTo(DOUBTED);
    }

    @Test
    void whoIsDeposedByAMajorityResigns() {
        knows("c2", 8);
        knows("c3", 8);
        check(new Leader(7, true), "c1", "c2", "c3");
        assertThat(resigned.get()).isEqualTo(1);
    }

    @Test
    void whoIsOnlyNotHeardOnTheLinesGoesOnUnlessTheLogIsAloneToo() {
        check(new Leader(7, true), "c1", "c2", "c3");
        assertThat(resigned.get()).isZero();
        isolated = true;
        check(new Leader(7, true), "c1", "c2", "c3");
        assertThat(resigned.get()).isEqualTo(1);
    }

    private void knows(String coordinator, long term) {
        answers(coordinator, term + " " + FeatureLevel.V0_1);
    }

    private void answers(String coordinator, String answer) {
        lines.handleRequests(AddressNames.term(coordinator), question -> Future.succeededFuture(answer.getBytes(US_ASCII)));
    }

    private ControlEvent check(ConsensusLog log, String... peers) {
        return check(FeatureLevel.LATEST, log, peers);
    }

    private ControlEvent check(int level, ConsensusLog log, String... peers) {
        ControlPorts ports =
                new ControlPorts("c1", () -> Set.of(peers), level, lines, new Inbox(), log, null, state -> {});
        LeadershipCheck check = new LeadershipCheck(lines, ports, told::add);
        vertx.getOrCreateContext().runOnContext(v -> check.confirm(new Effect.ConfirmLeadership(3, 7)));
        try {
            ControlEvent first = told.poll(5, TimeUnit.SECONDS);
            assertThat(told).as("only one event").isEmpty();
            return first;
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private final class Leader implements LogOfOne {
        private final long term;
        private final boolean leads;

        Leader(long term, boolean leads) {
            this.term = term;
            this.leads = leads;
        }

        @Override
        public long term() {
            return term;
        }

        @Override
        public boolean isLeader() {
            return leads;
        }

        @Override
        public boolean isIsolated() {
            return isolated;
        }

        @Override
        public void stepDown() {
            resigned.incrementAndGet();
        }

        @Override
        public CompletionStage<ApplyOutcome> propose(SlotMapRecord record) {
            return CompletableFuture.failedFuture(new UnsupportedOperationException("no proposals here"));
        }

        @Override
        public ClusterState state() {
            return ClusterState.initial();
        }

        @Override
        public Optional<String> leader() {
            return Optional.of("c1");
        }
    }
}
