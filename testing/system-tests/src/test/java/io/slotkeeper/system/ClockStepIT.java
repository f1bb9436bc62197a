package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Steps the wall clock of every node forwards and backwards by an hour. */
@Tag("faults")
@Tag("long")
class ClockStepIT {
    private static final Duration STEP = Duration.ofHours(1);
    /** Longer than a lease, than failure detection, and than the time until the processes see the new clock. */
    private static final Duration OBSERVATION_TIME = Duration.ofSeconds(5);

    @TempDir
    Path directory;

    /** To a server, a step forwards looks like a paused machine. The stall guard may disconnect both writers at each of the two. */
    @Test
    void noFailoverIsDecidedByTheWallClock() {
        Optional<WallClock> found = WallClock.in(directory);
        assumeThat(found).as("libfaketime; install the package faketime").isPresent();
        WallClock clock = found.orElseThrow();
        // A certificate is not valid before it was issued, so there is no TLS.
        SystemOptions options = SystemOptions.of("clock", 1, 1)
                .withBinary(clock.redis())
                .withSecurity(Security.password(Security.PASSWORD))
                .inOneJvm();
        try (SystemCluster cluster = SystemCluster.start(options)) {
            Map<String, Long> errors = ClusterChecks.errorsWithoutChange(cluster, () -> {
                for (Duration ahead : new Duration[] {STEP, STEP.negated(), Duration.ZERO}) {
                    clock.set(ahead);
                    Await.sleepUntilElapsed(System.nanoTime(), OBSERVATION_TIME);
                }
            });

            assertThat(errors).isIn(Map.of(), Map.of("connection", 2L), Map.of("connection", 4L));
        }
    }
}
