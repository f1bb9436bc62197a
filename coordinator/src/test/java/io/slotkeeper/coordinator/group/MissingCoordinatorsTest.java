package io.slotkeeper.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.coordinator.group.GroupView.MissingCoordinators;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MissingCoordinatorsTest {
    @Test
    void reportsNothingWhileAllCoordinatorsAreReachable() {
        assertThat(missing(3, 0)).isEmpty();
        assertThat(missing(1, 0)).isEmpty();
    }

    @Test
    void namesTheMissingCoordinatorsAndTheQuorumSize() {
        assertThat(missing(3, 1))
                .contains(new MissingCoordinators(
                        false,
                        "Coordinator c1 is unreachable: start it again."
                                + " Failovers need a quorum of 2 of the 3 coordinators."));
        assertThat(missing(5, 2)).hasValueSatisfying(two -> {
            assertThat(two.quorumLost()).isFalse();
            assertThat(two.text()).contains("c1, c2 are unreachable", "3 of the 5");
        });
    }

    @Test
    void reportsALostQuorum() {
        assertThat(missing(3, 2)).hasValueSatisfying(two -> {
            assertThat(two.quorumLost()).isTrue();
            assertThat(two.text()).contains("c1, c2 are unreachable: start them again", "no shard can fail over");
        });
    }

    private static Optional<MissingCoordinators> missing(int group, int unreachable) {
        return MissingCoordinators.of(IntStream.rangeClosed(1, group)
                .mapToObj(i -> new GroupView.Member("c" + i, i > unreachable, Optional.empty()))
                .toList());
    }
}
