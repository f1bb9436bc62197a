package io.slotkeeper.core.migrate;

import static io.slotkeeper.core.fixture.Samples.AT;
import static io.slotkeeper.proptest.Generators.longs;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.operation.SlotBatch;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.OperationRecord.OperationStarted;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A new leader repeats the cutover of batches, and every cutover ends the write pauses of both its nodes. In this test,
 * some slots migrate from s1 to s2 while others migrate from s2 to s1.
 */
class RepeatedCutoverTest extends MigrationFixture {
    @Test
    @Tag("full")
    void noCutoverIsRepeatedOnANodeThatIsPausedForAnotherCutover() {
        checkProperty(60, input -> {
            long seed = input.draw("seed", longs());
            ClusterState formed = Samples.formed();
            int first = formed.map().shard("s2").orElseThrow().slots().first();
            List<SlotMove> moves =
                    List.of(Samples.move(SLOTS), new SlotMove(SlotSet.parse(first + "-" + (first + 9)), "s2", "s1"));
            port = new FakePort(Samples.after(
                    formed,
                    new OperationStarted(
                            1,
                            new OperationPlan(OperationKind.REBALANCE, "", "move.", moves),
                            MoveSettings.DEFAULTS,
                            AT)));
            migrator = new Migrator(port, OPTIONS);
            Random random = new Random(seed);
            for (int i = 0; i < 5000 && operation().isLive(); i++) {
                if (port.hasBatch(SlotBatch.State.SWITCHED) && random.nextInt(10) == 0) {
                    port.loseLeader(random);
                    migrator = new Migrator(port, OPTIONS);
                }
                migrator.reconcile();
                movesInCutover()
                        .filter(move -> !isClaimed(move)
                                && !pendingMatching("CutOverSlots[slots=" + move.slots() + ",")
                                        .isEmpty())
                        .forEach(repeated -> assertThat(
                                        movesInCutover().filter(this::isClaimed).map(SlotMove::from))
                                .as(this::traceTail)
                                .doesNotContain(repeated.from(), repeated.to()));
                port.step(random, 0);
            }
            assertThat(operation().state()).as(this::traceTail).isEqualTo(OperationState.DONE);
        });
    }

    private Stream<SlotMove> movesInCutover() {
        return port.state
                .operations()
                .batches()
                .filter(batch -> batch.state() == SlotBatch.State.SWITCHED)
                .map(SlotBatch::move);
    }

    private boolean isClaimed(SlotMove move) {
        return port.ownedSlots(port.state.map().shard(move.from()).orElseThrow().primary())
                .intersects(move.slots());
    }
}
