package io.slotkeeper.coordinator.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.slotkeeper.bus.connection.ConnectionManager;
import io.slotkeeper.bus.connection.MessageTransport;
import io.slotkeeper.coordinator.api.FakeOperations;
import io.slotkeeper.coordinator.api.RunningApi;
import io.slotkeeper.coordinator.publish.CoordinatorMetrics;
import io.slotkeeper.coordinator.publish.SlotMapPublisher;
import io.slotkeeper.core.loop.ControlEvent;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.overview.LiveProgress;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.protocol.DrillPermission;
import io.slotkeeper.core.raftlog.ApplyOutcome;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** In these tests, coordinator c1 is a follower. The leader c2 has more details about the running operation. */
class LiveProgressTest {
    private static final LiveProgress KNOWN_TO_LEADER =
            new LiveProgress(1, 700, 70_000, 900, 50, 5000, 4000, "the agent of a3 is silent");

    private final Vertx vertx = Vertx.vertx();
    private final MessageTransport transport = new ConnectionManager(vertx).transport();
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final Control follower =
            new Control("c1", "", ControlOptions.of(new ClusterSettings(1, 1)), DrillPermission.NONE, registry);
    private final SlotMapPublisher publisher = new SlotMapPublisher(
            vertx.eventBus(), true, () -> false, new CoordinatorMetrics(registry), follower::published);
    private final FollowingLog log = new FollowingLog();

    @BeforeEach
    void follow() {
        log.form(1);
        log.rebalance();
        follower.listener().accept(new ControlEvent.StateReplaced(log.state()));
        RunningApi.await(follower.start(new LocalBus(vertx, transport), log, publisher));
        Awaitility.await().until(() -> follower.state().operations().current().isPresent());
    }

    @AfterEach
    void close() {
        RunningApi.await(vertx.close());
    }

    @Test
    void aFollowerReturnsTheLeadersProgress() {
        new LeaderForwarder(vertx, transport, () -> 0)
                .serveProgress("c2", () -> Future.succeededFuture(Optional.of(KNOWN_TO_LEADER)));
        assertThat(RunningApi.await(follower.liveProgress())).contains(KNOWN_TO_LEADER);
    }

    @Test
    void aFollowerReturnsItsOwnViewWhenTheLeaderIsUnreachable() {
        assertOwnView();
    }

    @Test
    void aFollowerReturnsItsOwnViewWhenTheLeaderDoesNotReply() {
        new LeaderForwarder(vertx, transport, () -> 0)
                .serveProgress(
                        "c2", () -> Promise.<Optional<LiveProgress>>promise().future());
        assertOwnView();
    }

    private void assertOwnView() {
        LiveProgress own = RunningApi.await(follower.liveProgress()).orElseThrow();
        assertThat(own.operation()).isEqualTo(1);
        assertThat(own.keys()).isZero();
    }

    private final class FollowingLog extends FakeOperations implements SingleMemberLog {
        FollowingLog() {
            super(publisher);
        }

        @Override
        public ClusterState state() {
            return super.state();
        }

        @Override
        public CompletionStage<ApplyOutcome> propose(SlotMapRecord record) {
            return CompletableFuture.failedFuture(new UnsupportedOperationException("not the leader"));
        }

        @Override
        public long term() {
            return 1;
        }

        @Override
        public boolean isLeader() {
            return false;
        }

        @Override
        public Optional<String> leader() {
            return Optional.of("c2");
        }
    }
}
