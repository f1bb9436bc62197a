package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.simulation.cluster.Flaw;
import io.slotkeeper.simulation.redis.Release;
import java.util.EnumSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Seeds, each of which is a whole run of a cluster with faults. {@code slotkeeper bench simulate} runs a million. */
class SimulatorTest {
    private final Simulator simulator = new Simulator();
    private final Simulator withDataFaults = new Simulator(EnumSet.noneOf(Flaw.class), true);

    /** Each of them once broke an invariant, and does so without its remedy for as long as its run stays the same. */
    @ParameterizedTest
    @ValueSource(longs = {17_663, 18_288, 62_149, 91_694, 113_358, 121_649, 522_522, 530_977, 643_784, 693_429})
    void rareSeedsViolateNothing(long seed) {
        assertThat(simulator.run(onRedis7(Scenario.of(seed, true))).violation()).isEmpty();
    }

    /** The same with the servers that the seed draws. */
    @ParameterizedTest
    @ValueSource(longs = {1056, 2931, 6399, 10_923, 128_208, 260_534, 390_471, 445_689, 473_491, 524_633, 770_324})
    void rareSeedsOfAnyServersViolateNothing(long seed) {
        assertThat(withDataFaults.run(seed).violation()).isEmpty();
    }

    /** Two shards get new primaries at once, and one of these has the config epoch of the other shard's former one. */
    @Test
    void aFormerPrimaryDoesNotWinByTheEpochOfAnotherShardsCandidate() {
        assertThat(simulator.run(onRedis7(Scenario.of(58_853))).violation()).isEmpty();
    }

    private static Scenario onRedis7(Scenario scenario) {
        return scenario.with(scenario.setup().with(Release.REDIS_7_0));
    }

    @Test
    void sameSeedIsTheSameRun() {
        assertThat(simulator.trace(7)).isEqualTo(simulator.trace(7)).contains("FAULT");
        assertThat(simulator.run(8)).isEqualTo(simulator.run(8));
    }
}
