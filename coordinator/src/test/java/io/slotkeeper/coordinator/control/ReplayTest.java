package io.slotkeeper.coordinator.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.slotkeeper.bus.connection.ConnectionManager;
import io.slotkeeper.coordinator.api.FakeOperations;
import io.slotkeeper.coordinator.api.RunningApi;
import io.slotkeeper.coordinator.publish.CoordinatorMetrics;
import io.slotkeeper.coordinator.publish.SlotMapPublisher;
import io.slotkeeper.core.loop.ControlEvent;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.protocol.DrillPermission;
import io.slotkeeper.core.raftlog.ApplyOutcome;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.raftlog.PublishTimed;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.slotkeeper.core.request.PromotionRequest;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests a restarted coordinator, which replays its whole log and becomes the leader before it has processed the replay.
 */
class ReplayTest {
    private final Vertx vertx = Vertx.vertx();
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final CoordinatorMetrics metrics = new CoordinatorMetrics(registry);
    private final Control control =
            new Control("c1", "", ControlOptions.of(new ClusterSettings(1, 1)), DrillPermission.NONE, registry);
    private final SlotMapPublisher publisher =
            new SlotMapPublisher(vertx.eventBus(), true, control::isLeader, metrics, control::published);
    private final LeadingLog log = new LeadingLog();
    private final List<Long> onBus = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        RunningApi.await(vertx.close());
    }

    @Test
    void replayedChangesAreNeitherMeasuredNorPublishedAgain() {
        vertx.eventBus()
                .<JsonObject>consumer(
                        "slotkeeper.slots", frame -> onBus.add(frame.body().getLong("version")));
        log.form(1);
        log.switchOver();
        long before = log.state().map().version();
        control.listener().accept(new ControlEvent.LeadershipGained(2, log.state(), "test"));
        RunningApi.await(control.start(new LocalBus(vertx, new ConnectionManager(vertx).transport()), log, publisher));

        log.switchOver();
        long after = log.state().map().version();

        Awaitility.await().until(() -> onBus.contains(after));
        Awaitility.await().until(() -> log.proposals.stream().anyMatch(PublishTimed.class::isInstance));
        assertThat(onBus)
                .as("the new leader's snapshot, followed by the new changes")
                .startsWith(before, before + 1)
                .doesNotHaveDuplicates();
        assertThat(log.proposals.stream().filter(PublishTimed.class::isInstance).map(r -> ((PublishTimed) r).epoch()))
                .containsExactly(3L);
    }

    @Test
    void onlyOperationsThatEndDuringTheLeadershipAreReported() {
        List<Long> ended = new CopyOnWriteArrayList<>();
        control.onOperationEnded(operation -> ended.add(operation.id()));
        log.form(1);
        log.end(log.rebalance());
        control.listener().accept(new ControlEvent.LeadershipGained(2, log.state(), "test"));
        RunningApi.await(control.start(new LocalBus(vertx, new ConnectionManager(vertx).transport()), log, publisher));

        log.end(log.rebalance());

        Awaitility.await().until(() -> !ended.isEmpty());
        assertThat(ended).containsExactly(2L);
    }

    /** A log that is always the leader. It applies the test's records immediately, and only collects proposals. */
    private final class LeadingLog extends FakeOperations implements SingleMemberLog {
        private final List<SlotMapRecord> proposals = new CopyOnWriteArrayList<>();

        LeadingLog() {
            super(new SlotMapPublisher(vertx.eventBus(), true, () -> false, metrics, (version, micros) -> {}));
        }

        void switchOver() {
            submit(new PromotionRequest(ElectionKind.SWITCHOVER, "s1", Optional.empty(), 1000));
        }

        @Override
        public synchronized ApplyOutcome apply(SlotMapRecord record) {
            ApplyOutcome outcome = super.apply(record);
            control.listener().accept(new ControlEvent.RecordApplied(record, outcome));
            return outcome;
        }

        @Override
        public CompletionStage<ApplyOutcome> propose(SlotMapRecord record) {
            proposals.add(record);
            return new CompletableFuture<>();
        }

        @Override
        public ClusterState state() {
            return super.state();
        }

        @Override
        public long term() {
            return 1;
        }

        @Override
        public boolean isLeader() {
            return true;
        }
    }
}
