package io.slotkeeper.cli.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Five coordinators go on deciding without two of them, and without three no shard suffers. */
class FiveCoordinatorsIT {
    private static final Duration SEVERAL_LEASES = Duration.ofSeconds(4);

    @Test
    void surviveTheLossOfTwo() {
        SystemOptions options = SystemOptions.of("five", 1, 1).withCoordinators(5);
        try (SystemCluster cluster = SystemCluster.start(options)) {
            List<String> followers = cluster.followers();
            List<String> lost = List.of(cluster.leader(), followers.get(0));
            lost.forEach(id -> cluster.coordinator(id).terminateForcibly());
            Rest survivor = cluster.rest(followers.get(1));
            Await.until(
                    SystemCluster.SOON,
                    () -> "a leader other than " + lost,
                    () -> followers.contains(
                            survivor.get("/v1/status").path("leader").asText()));
            // On a busy machine a new leader may not have heard the replica's agent lately, and refuses until it has.
            Await.until(SystemCluster.SOON, () -> "a switchover by the new leader", () -> {
                Rest.Answer switched = survivor.promoteNow("switchover", "s1", "");
                assertThat(switched.status() == 200 || switched.code().equals("NO_ELIGIBLE_REPLICA"))
                        .as(switched.toString())
                        .isTrue();
                return switched.status() == 200;
            });

            ClusterChecks.assertUndisturbed(cluster, () -> {
                cluster.coordinator(followers.get(2)).kill9();
                Await.pass(System.nanoTime(), SEVERAL_LEASES);
            });
        }
    }
}
