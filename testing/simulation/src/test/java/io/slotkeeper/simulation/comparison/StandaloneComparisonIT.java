package io.slotkeeper.simulation.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.local.RedisBinary;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Checks that simulated nodes without cluster mode behave like real servers. {@code slotkeeper bench compare
 * --standalone} runs more schedules.
 */
class StandaloneComparisonIT {
    private static final long FIRST = Long.getLong("slotkeeper.seed", 0);
    private static final long COUNT = Long.getLong("slotkeeper.seeds", 4);
    private static final int PARALLELISM = 4;

    private final RedisBinary binary = RedisBinary.find();

    @Test
    void simulatedNodesBehaveLikeRealServers() throws InterruptedException {
        Optional<Comparison.Difference> difference =
                new Comparisons(binary, true).run(FIRST, COUNT, PARALLELISM, done -> {});

        assertThat(difference).as("difference to Redis " + binary.version()).isEmpty();
    }

    /** The primary restarts empty, and overwrites its replica only when the boot guard is lifted. */
    @Test
    void theBootGuardBehavesLikeARealOne() {
        assertMatches(
                new Layout(2, 1, false, Layout.Mode.STANDALONE),
                new Step(NodeAction.WRITE, 0, 0),
                new Step(NodeAction.KILL, 0, 0),
                new Step(NodeAction.START_EMPTY, 0, 0),
                new Step(NodeAction.WRITE, 0, 0),
                new Step(NodeAction.ALLOW_COPIES, 0, 0),
                new Step(NodeAction.WRITE, 0, 0));
    }

    /** Node 2 becomes a chained replica. The new primary then restarts as a replica of its own replica. */
    @Test
    void aSwitchoverAndARestartAsAReplicaBehaveLikeRealOnes() {
        assertMatches(
                new Layout(3, 1, false, Layout.Mode.STANDALONE_WITH_REPLICAOF),
                new Step(NodeAction.WRITE, 0, 0),
                new Step(NodeAction.TAKE_OVER, 1, 0),
                new Step(NodeAction.REPLICATE, 0, 1),
                new Step(NodeAction.WRITE, 1, 0),
                new Step(NodeAction.KILL, 1, 0),
                new Step(NodeAction.START, 1, 0));
    }

    private void assertMatches(Layout layout, Step... steps) {
        assertThat(new Comparison(binary).run(new Schedule(0, layout, List.of(steps))))
                .isEmpty();
    }
}
