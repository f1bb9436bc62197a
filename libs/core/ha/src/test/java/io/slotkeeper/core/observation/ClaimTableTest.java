package io.slotkeeper.core.observation;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.diagnosis.Views;
import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.observation.ClaimTable.MigrationState;
import io.slotkeeper.core.observation.SlotClaim.Status;
import io.slotkeeper.core.operation.SlotBatch;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.protocol.ProcessState;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * In these tests, a node that reports itself as a primary claims all slots of s1 and uses its own number as the config
 * epoch.
 */
class ClaimTableTest {
    private final LoopContext context = new LoopContext(ControlOptions.of(new ClusterSettings(2, 1)));
    private final ClaimTable table = context.claims();

    @BeforeEach
    void formCluster() {
        context.replaceState(Samples.formed());
    }

    private static ObservedNode claiming(int number, ProcessState process) {
        return Views.observed(number, process, Samples.primaryView(number));
    }

    private ShardView update(long millis, ObservedNode primary, ObservedNode... replicas) {
        context.beginStep(new Moment(millis * 1_000_000, Samples.AT + millis));
        ShardView view = Views.shard(primary, replicas);
        table.update(view);
        return view;
    }

    @Test
    void aHealthyShardIsNotContested() {
        ShardView view = update(0, Views.up(1), Views.up(2));

        assertThat(SlotClaim.of(view, view.primary())).contains(new SlotClaim(Samples.id(1), 1, Status.SERVING, false));
        assertThat(SlotClaim.of(view, Views.up(2))).isEmpty();
        assertThat(table.contestedShards()).isEmpty();
    }

    @Test
    void aStoppedClaimantWithAHigherEpochCanWin() {
        ObservedNode former = claiming(3, ProcessState.GONE);
        ShardView view = update(0, Views.up(1), former);

        assertThat(SlotClaim.of(view, former)).contains(new SlotClaim(former.id(), 3, Status.STALE_STOPPED, true));
        assertThat(table.epochToExceed(view)).hasValue(3);
        assertThat(table.couldTakeSlots(view, former.id())).isTrue();
        assertThat(table.contestedShards()).containsExactly("s1");
    }

    @Test
    void aClaimantWithALowerEpochIsDangerousOnlyWhileItRuns() {
        ObservedNode primary = claiming(3, ProcessState.UP);

        ShardView stopped = update(0, primary, claiming(1, ProcessState.GONE));
        assertThat(table.couldTakeSlots(stopped, Samples.id(1))).isFalse();

        ShardView running = update(100, primary, claiming(1, ProcessState.UP));
        assertThat(table.couldTakeSlots(running, Samples.id(1))).isTrue();
        assertThat(table.epochToExceed(running)).isEmpty();
    }

    @Test
    void aWithdrawnClaimCountsForFiveSeconds() {
        update(0, Views.up(1), claiming(3, ProcessState.UP));

        assertThat(table.epochToExceed(update(5000, Views.up(1), Views.up(3)))).hasValue(3);
        assertThat(table.epochToExceed(update(5001, Views.up(1), Views.up(3)))).isEmpty();
    }

    @Test
    void theSourceOfABatchInCutoverMustNotRaiseItsEpoch() {
        context.replaceState(Samples.switched());
        SlotMove move = context.state()
                .operations()
                .batches()
                .filter(batch -> batch.state() == SlotBatch.State.SWITCHED)
                .findFirst()
                .orElseThrow()
                .move();
        Shard source = context.state().map().shard(move.from()).orElseThrow();

        assertThat(table.migrationState(source, move.slots())).isEqualTo(MigrationState.SWITCHING);
        assertThat(table.mayRaiseEpoch(source, move.slots())).isFalse();
        assertThat(table.mayRaiseEpoch(source, source.slots())).isTrue();
    }
}
