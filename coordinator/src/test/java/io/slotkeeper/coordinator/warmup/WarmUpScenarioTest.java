package io.slotkeeper.coordinator.warmup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WarmUpScenarioTest {
    @Test
    void everyPromotionCompletes() {
        assertThat(WarmUpScenario.run(5, () -> {})).isEqualTo(10);
    }
}
