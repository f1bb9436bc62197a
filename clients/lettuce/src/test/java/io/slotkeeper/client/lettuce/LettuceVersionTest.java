package io.slotkeeper.client.lettuce;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LettuceVersionTest {
    @ParameterizedTest
    @ValueSource(strings = {"5.3.7.RELEASE", "6.5.5.RELEASE"})
    void anOldReleaseIsRejected(String version) {
        assertThatIllegalStateException()
                .isThrownBy(() -> LettuceVersion.check(version))
                .withMessage("Slotkeeper needs Lettuce 6.6 or later, but the class path has Lettuce " + version + ".");
    }

    @ParameterizedTest
    @ValueSource(strings = {"6.6.0.RELEASE", "6.10.0", "7.0.0.RELEASE", "custom", ""})
    void aNewerOrUnknownReleaseIsAccepted(String version) {
        assertThatCode(() -> LettuceVersion.check(version)).doesNotThrowAnyException();
    }
}
