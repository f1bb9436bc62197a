package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The leader and the agents do less work while the cluster is idle. A fault in an idle cluster is still handled almost
 * as fast as any other.
 */
@Tag("full")
class IdleScenarioTest {
    private static final long IDLE_MILLIS = 40_000;

    @Test
    void anIdleClusterDoesLittleWorkAndKeepsShortLeases() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        cluster.run(IDLE_MILLIS);
        long commits = cluster.effects(Effect.Propose.class).count();
        long rounds = cluster.effects(Effect.ConfirmLeadership.class).count();
        long grants = cluster.effects(Effect.Grant.class).count();

        for (int i = 0; i < 600; i++) {
            cluster.run(100);
            assertThat(cluster.write("s1", 1)).isTrue();
        }

        assertThat(cluster.effects(Effect.Propose.class).count() - commits).isBetween(28L, 31L);
        // 200 grants answer periodic heartbeats. The coordinators request some additional heartbeats.
        assertThat(cluster.effects(Effect.Grant.class).count() - grants).isBetween(200L, 275L);
        assertThat(cluster.effects(Effect.ConfirmLeadership.class).count() - rounds)
                .isBetween(200L, 335L);
        assertThat(cluster.consensus().state().membership().joining()).isEmpty();
    }

    /** Returns offsets that cover the whole interval between two checks of the leader. */
    static LongStream moments() {
        return LongStream.range(0, 15).map(step -> 70 * step);
    }

    @ParameterizedTest
    @MethodSource("moments")
    void aCrashIsFailedOverAsFastWhenIdle(long moment) {
        assertThat(failoverMillis(IDLE_MILLIS + moment, StagedCluster::crash))
                .isLessThanOrEqualTo(failoverMillis(0, StagedCluster::crash) + 1);
    }

    @ParameterizedTest
    @MethodSource("moments")
    void aSilentHostIsReplacedWhenItsLeaseExpires(long moment) {
        assertThat(failoverMillis(IDLE_MILLIS + moment, StagedCluster::isolate))
                .isLessThanOrEqualTo(failoverMillis(0, StagedCluster::isolate) + 100);
    }

    @ParameterizedTest
    @MethodSource("moments")
    void aStoppedPrimaryIsReplacedAtMostOneHeartbeatLater(long moment) {
        assertThat(failoverMillis(IDLE_MILLIS + moment, StagedCluster::stopProcess))
                .isLessThanOrEqualTo(failoverMillis(0, StagedCluster::stopProcess) + 300);
    }

    private static long failoverMillis(long idleMillis, BiConsumer<StagedCluster, FakeAgent> fault) {
        StagedCluster cluster = StagedCluster.formed(3, 1);
        cluster.run(idleMillis);
        FakeAgent primary = cluster.primaryOf("s1");
        long from = cluster.nanos();

        fault.accept(cluster, primary);

        assertThat(cluster.runUntil(() -> !cluster.primaryOf("s1").equals(primary), 5000))
                .isTrue();
        return (cluster.nanos() - from) / 1_000_000;
    }
}
