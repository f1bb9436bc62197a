package io.slotkeeper.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AbsenceTest {
    @Test
    void nothingIsSaidWhileAllAreThere() {
        assertThat(absence(3, 0)).isEmpty();
        assertThat(absence(1, 0)).isEmpty();
    }

    @Test
    void whoIsAwayIsNamedAndHowManyAreNeeded() {
        assertThat(absence(3, 1))
                .contains(new MissingCoordinators(false, "Coordinator c1 is away: start it again. Failovers need 2 of the 3."));
        assertThat(absence(5, 2)).hasValueSatisfying(two -> {
            assertThat(two.quorumLost()).isFalse();
            assertThat(two.text()).contains("c1, c2 are away", "3 of the 5");
        });
    }

    @Test
    void withoutAMajorityNobodyDecides() {
        assertThat(absence(3, 2)).hasValueSatisfying(two -> {
            assertThat(two.quorumLost()).isTrue();
            assertThat(two.text()).contains("c1, c2 are away: start them again", "nobody fails over");
        });
    }

    private static Optional<MissingCoordinators> absence(int group, int away) {
        return MissingCoordinators.of(IntStream.rangeClosed(1, group)
                .mapToObj(i -> new GroupView.Member("c" + i, i > away, Optional.empty()))
                .toList());
    }
}
