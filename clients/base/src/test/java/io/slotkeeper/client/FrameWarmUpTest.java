package io.slotkeeper.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FrameWarmUpTest {

    @Test
    void theLibraryAcceptsTheSyntheticChange() {
        assertThat(FrameWarmUp.run()).isTrue();
    }
}
