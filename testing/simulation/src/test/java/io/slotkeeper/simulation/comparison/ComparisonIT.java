package io.slotkeeper.simulation.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.local.RedisBinary;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that simulated nodes behave like real servers. {@code slotkeeper bench compare} runs more schedules. */
class ComparisonIT {
    private static final long FIXED = 8;

    /** The first seed and the number of seeds. System properties override the fixed defaults. */
    private static final long FIRST = Long.getLong("slotkeeper.seed", 0);

    private static final long COUNT = Long.getLong("slotkeeper.seeds", FIXED);
    private static final int PARALLELISM = 4;

    /** Returns the server that the system property names, or else the installed server and the embedded one. */
    static Stream<RedisBinary> binaries() {
        RedisBinary found = RedisBinary.find();
        boolean named = !System.getProperty(RedisBinary.PROPERTY, "").isEmpty();
        return named || found.origin() == RedisBinary.Origin.EMBEDDED
                ? Stream.of(found)
                : Stream.of(found, RedisBinary.embedded());
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void simulatedNodesBehaveLikeRealServers(RedisBinary binary) throws InterruptedException {
        Optional<Comparison.Difference> difference =
                new Comparisons(binary, false).run(FIRST, COUNT, PARALLELISM, done -> {});
        assertThat(difference).as("difference to Redis " + binary.version()).isEmpty();
    }

    /** A stopped replica reads what its primary has sent, even if the primary has died since. */
    @ParameterizedTest
    @MethodSource("binaries")
    void aReplicaStoppedUntilItsPrimaryDiesBehavesLikeARealOne(RedisBinary binary) {
        List<Step> steps = List.of(
                new Step(NodeAction.WRITE, 0, 0),
                new Step(NodeAction.STOP, 1, 0),
                new Step(NodeAction.WRITE, 0, 0),
                new Step(NodeAction.KILL, 0, 0),
                new Step(NodeAction.CONTINUE, 1, 0));

        assertThat(new Comparison(binary).run(new Schedule(0, new Layout(2, 1, false), steps)))
                .isEmpty();
    }

    /**
     * No replica connects, because the first one would give the primary a new replication ID and hide the ID that it
     * started with.
     */
    @ParameterizedTest
    @MethodSource("binaries")
    void aPrimaryStartedFromRdbWithoutReplicasBehavesLikeARealOne(RedisBinary binary) {
        List<Step> steps = List.of(
                new Step(NodeAction.WRITE, 0, 0),
                new Step(NodeAction.SAVE, 0, 0),
                new Step(NodeAction.KILL, 1, 0),
                new Step(NodeAction.KILL, 0, 0),
                new Step(NodeAction.START, 0, 0));

        assertThat(new Comparison(binary).run(new Schedule(0, new Layout(2, 1, false), steps)))
                .isEmpty();
    }
}
