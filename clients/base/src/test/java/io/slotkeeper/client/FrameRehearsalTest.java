package io.slotkeeper.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FrameRehearsalTest {

    @Test
    void theMadeUpChangeIsOneThatTheLibraryTakesIn() {
        assertThat(FrameWarmUp.run()).isTrue();
    }
}
