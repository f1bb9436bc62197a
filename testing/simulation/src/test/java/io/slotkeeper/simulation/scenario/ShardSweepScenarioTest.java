package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A failover does not wait for its shard's turn in the leader's sweep. Each test runs the same faults twice: with one
 * shard per tick, and with all shards on every tick.
 */
class ShardSweepScenarioTest {
    private static final int SHARDS = 6;

    /** Long enough for the leader to stop checking all shards after the formation. */
    private static final long QUIET_MILLIS = 15_000;

    static Stream<Arguments> faults() {
        return Stream.of(
                fault("crash", 1000, StagedCluster::crash),
                fault("stopped process", 1000, StagedCluster::stopProcess),
                fault("empty restart", 1000, (cluster, primary) -> cluster.restartUnnoticed(primary, true)),
                fault("silent host", 1000, StagedCluster::isolate),
                fault("silent host", 250, StagedCluster::isolate),
                fault("crash without an agent", 1000, (cluster, primary) -> {
                    primary.stop();
                    cluster.redis().crash(primary.node());
                }));
    }

    private static Arguments fault(String name, long leaseMillis, BiConsumer<StagedCluster, FakeAgent> fault) {
        return Arguments.of(name, leaseMillis, fault);
    }

    @ParameterizedTest(name = "{0}, lease {1} ms")
    @MethodSource("faults")
    @Tag("full")
    void aPrimaryIsReplacedAsSoonAsWithoutTheSweep(
            String name, long leaseMillis, BiConsumer<StagedCluster, FakeAgent> fault) {
        List<Long> inTurn = failoverMillis(1, leaseMillis, fault);
        List<Long> allAtOnce = failoverMillis(SHARDS, leaseMillis, fault);

        assertThat(inTurn)
                .as(name)
                .zipSatisfy(allAtOnce, (millis, limit) -> assertThat(millis).isLessThanOrEqualTo(limit));
    }

    /** Fails one shard after the other, at fixed times and at different distances from the shard's turn. */
    private static List<Long> failoverMillis(
            int shardsPerTick, long leaseMillis, BiConsumer<StagedCluster, FakeAgent> fault) {
        ControlOptions defaults = ControlOptions.of(new ClusterSettings(SHARDS, 1));
        StagedCluster cluster = StagedCluster.formed(new ControlOptions(
                defaults.desiredSize(),
                defaults.clusterExpected(),
                defaults.detection().withShardsPerTick(shardsPerTick),
                defaults.failover(),
                leaseMillis,
                defaults.policies(),
                false,
                defaults.warmUpRounds(),
                defaults.migration()));
        List<Long> times = new ArrayList<>();
        long from = cluster.nanos() / 1_000_000;
        for (String shard : List.of("s2", "s4", "s6")) {
            from += QUIET_MILLIS + 30;
            cluster.run(from - cluster.nanos() / 1_000_000);
            FakeAgent primary = cluster.primaryOf(shard);

            fault.accept(cluster, primary);

            assertThat(cluster.runUntil(() -> !cluster.primaryOf(shard).equals(primary), QUIET_MILLIS))
                    .isTrue();
            times.add(cluster.nanos() / 1_000_000 - from);
        }
        return times;
    }
}
