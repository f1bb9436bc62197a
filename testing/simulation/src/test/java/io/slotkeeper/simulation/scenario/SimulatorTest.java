package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

/** Checks that a seed determines the whole simulated run. {@code slotkeeper bench simulate} runs seeds in bulk. */
class SimulatorTest {
    private final Simulator simulator = new Simulator();

    @Test
    void sameSeedIsTheSameRun() {
        assertThat(simulator.trace(7)).isEqualTo(simulator.trace(7)).contains("FAULT");
        assertThat(simulator.run(8)).isEqualTo(simulator.run(8));
    }

    @Test
    void sameSeedIsTheSameRunWithoutClusterMode() {
        Simulator standalone = new Simulator(Set.of(), true, true);
        assertThat(standalone.trace(7)).isEqualTo(standalone.trace(7)).contains("FAULT", "without cluster mode");
    }
}
