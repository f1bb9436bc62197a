package io.slotkeeper.system;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Checks that five coordinators keep their quorum after losing two, and that shards keep serving after the loss of a
 * third.
 */
@ExtendWith(PrintLogs.class)
@Tag("long")
class FiveCoordinatorsIT implements PrintLogs.Source {
    private static final Duration SEVERAL_LEASES = Duration.ofSeconds(4);

    private SystemCluster cluster;

    @Override
    public SystemCluster cluster() {
        return cluster;
    }

    @Test
    void surviveTheLossOfTwo() {
        SystemOptions options = SystemOptions.of("five", 1, 1).withCoordinators(5);
        try (SystemCluster started = SystemCluster.start(options)) {
            cluster = started;
            List<String> followers = cluster.followers();
            List<String> lost = List.of(cluster.leader(), followers.get(0));
            lost.forEach(id -> cluster.coordinator(id).terminateForcibly());
            Rest survivor = cluster.rest(followers.get(1));
            Await.until(
                    SystemCluster.SOON,
                    () -> "a leader other than " + lost,
                    () -> followers.contains(
                            survivor.get("/v1/status").path("leader").asText()));
            Promote.bySwitchover(survivor, "s1");

            ClusterChecks.assertUndisturbed(cluster, () -> {
                cluster.coordinator(followers.get(2)).kill9();
                Await.sleepUntilElapsed(System.nanoTime(), SEVERAL_LEASES);
            });
        }
    }
}
