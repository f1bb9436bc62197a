package io.slotkeeper.coordinator.control;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.bus.connection.ConnectionManager;
import io.slotkeeper.bus.connection.MessageTransport;
import io.slotkeeper.coordinator.consensus.ConsensusLog;
import io.slotkeeper.coordinator.consensus.Voter;
import io.slotkeeper.core.loop.ControlEvent;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.protocol.AddressNames;
import io.slotkeeper.core.protocol.FeatureLevel;
import io.slotkeeper.core.raftlog.ApplyOutcome;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** In these tests, coordinator c1 is the leader in term 7, or considers itself the leader. */
class LeadershipCheckTest {
    private static final ControlEvent CONFIRMED = new ControlEvent.LeadershipConfirmed(3, 0);
    private static final ControlEvent UNCONFIRMED = new ControlEvent.LeadershipUnconfirmed(3);

    private final Vertx vertx = Vertx.vertx();
    private final MessageTransport transport = new ConnectionManager(vertx).transport();
    private final BlockingQueue<ControlEvent> events = new LinkedBlockingQueue<>();
    private volatile boolean isolated;
    private volatile List<Voter> voters = List.of();
    private final AtomicInteger stepDowns = new AtomicInteger();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void aSingleCoordinatorIsConfirmedWithoutRequests() {
        assertThat(check(new Leader(7, true), "c1"))
                .isEqualTo(new ControlEvent.LeadershipConfirmed(3, FeatureLevel.LATEST));
    }

    @Test
    void theFeatureLevelIsTheLowestThatAnyCoordinatorAnnounces() {
        replies("c2", "7 1");
        assertThat(check(new Leader(7, true), "c1", "c2")).isEqualTo(new ControlEvent.LeadershipConfirmed(3, 1));
        assertThat(check(new Leader(7, true), "c1", "c2", "c3")).isEqualTo(CONFIRMED);
        replies("c2", "7 0");
        assertThat(check(new Leader(7, true), "c1", "c2")).isEqualTo(CONFIRMED);
    }

    @Test
    void theAnswerHasTermAndLevel() {
        ControlPorts ports = new ControlPorts("c1", transport, new Inbox(), new Leader(7, true), null, state -> {});
        new LeadershipCheck(ports, events::add).serve();

        assertThat(transport.request(AddressNames.term("c1"), new byte[1], 1000).await())
                .isEqualTo(("7 " + FeatureLevel.LATEST).getBytes(US_ASCII));
    }

    @Test
    void notConfirmedUnlessLeaderInThatTerm() {
        assertThat(check(new Leader(7, false), "c1")).isEqualTo(UNCONFIRMED);
        assertThat(check(new Leader(8, true), "c1")).isEqualTo(UNCONFIRMED);
    }

    @Test
    void twoOfThreeAreAQuorum() {
        repliesWithTerm("c2", 7);
        repliesWithTerm("c3", 9);
        assertThat(check(new Leader(7, true), "c1", "c2", "c3")).isEqualTo(CONFIRMED);
    }

    @Test
    void aPeerWithALowerTermCountsTowardsTheQuorum() {
        repliesWithTerm("c2", 6);
        assertThat(check(new Leader(7, true), "c1", "c2", "c3")).isEqualTo(CONFIRMED);
    }

    @Test
    void notConfirmedWhenAQuorumHasAHigherTerm() {
        repliesWithTerm("c2", 8);
        repliesWithTerm("c3", 8);
        assertThat(check(new Leader(7, true), "c1", "c2", "c3")).isEqualTo(UNCONFIRMED);
    }

    @Test
    void notConfirmedWhenThePeersDoNotReply() {
        transport.handleRequests(
                AddressNames.term("c2"), request -> Promise.<byte[]>promise().future());
        assertThat(check(new Leader(7, true), "c1", "c2", "c3")).isEqualTo(UNCONFIRMED);
    }

    @Test
    void aDeposedLeaderStepsDown() {
        repliesWithTerm("c2", 8);
        repliesWithTerm("c3", 8);
        check(new Leader(7, true), "c1", "c2", "c3");
        assertThat(stepDowns.get()).isEqualTo(1);
    }

    @Test
    void aLeaderWithoutRepliesStepsDownOnlyIfRaftIsIsolatedToo() {
        check(new Leader(7, true), "c1", "c2", "c3");
        assertThat(stepDowns.get()).isZero();
        isolated = true;
        check(new Leader(7, true), "c1", "c2", "c3");
        assertThat(stepDowns.get()).isEqualTo(1);
    }

    private void repliesWithTerm(String coordinator, long term) {
        replies(coordinator, term + " 0");
    }

    private void replies(String coordinator, String answer) {
        transport.handleRequests(
                AddressNames.term(coordinator), request -> Future.succeededFuture(answer.getBytes(US_ASCII)));
    }

    private ControlEvent check(ConsensusLog log, String... peers) {
        voters = Stream.of(peers).map(id -> new Voter(id, id + ":1")).toList();

        ControlPorts ports = new ControlPorts("c1", transport, new Inbox(), log, null, state -> {});
        LeadershipCheck check = new LeadershipCheck(ports, events::add);
        vertx.getOrCreateContext().runOnContext(v -> check.confirm(new Effect.ConfirmLeadership(3, 7)));
        try {
            ControlEvent first = events.poll(5, TimeUnit.SECONDS);
            assertThat(events).as("only one event").isEmpty();
            return first;
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private final class Leader implements SingleMemberLog {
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
        public List<Voter> voters() {
            return voters;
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
            stepDowns.incrementAndGet();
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
