package io.slotkeeper.agent.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ThreadExitsTest {
    @ParameterizedTest
    @CsvSource({
        "Linux, 6.9.0, amd64, true",
        "Linux, 6.12.43+deb13-arm64, aarch64, true",
        "Linux, 7.0, amd64, true",
        "Linux, 6.8.0-51-generic, amd64, false",
        "Linux, 5.15.0, amd64, false",
        "Linux, unknown, amd64, false",
        "Linux, 6.12.0, s390x, false",
        "Mac OS X, 15.1, aarch64, false"
    })
    void onlyRecentLinuxReportsThreadExits(String system, String release, String architecture, boolean supported) {
        assertThat(ThreadExits.isSupportedOn(system, release, architecture)).isEqualTo(supported);
    }
}
