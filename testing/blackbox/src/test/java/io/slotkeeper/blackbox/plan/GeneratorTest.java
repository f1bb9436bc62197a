package io.slotkeeper.blackbox.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GeneratorTest {
    @Test
    void theMatrixHasEveryOrderedPairOnce() {
        assertThat(matrix(7).stream()
                        .map(round -> round.injections().stream()
                                .map(injection -> injection.target() + " "
                                        + injection.fault().faultClass())
                                .toList()))
                .hasSize(18 * 18)
                .doesNotHaveDuplicates();
    }

    @Test
    void theMatrixUsesEveryFaultAndLayout() {
        List<Round> matrix = matrix(7);
        assertThat(matrix.stream().flatMap(round -> round.injections().stream()).map(Injection::fault))
                .contains(Fault.values());
        assertThat(matrix.stream().map(Round::layout).distinct()).hasSize(4);
    }

    @Test
    void theSeedDecidesEverything() {
        assertThat(matrix(7)).isEqualTo(matrix(7)).isNotEqualTo(matrix(9));
    }

    @Test
    void theNextSeedSwapsGroupsAndClusters() {
        for (int number = 1; number <= Generator.PAIRS; number++) {
            assertThat(generator(7).round(number).layout().cluster())
                    .isNotEqualTo(generator(8).round(number).layout().cluster());
        }
    }

    @Test
    void anOverriddenLayoutKeepsThePairsFaults() {
        Generator overridden = new Generator(7, Optional.of(true), Optional.of(true));
        assertThat(matrix(7))
                .allSatisfy(round -> assertThat(overridden.round(round.number()).injections())
                        .isEqualTo(round.injections()));
    }

    @Test
    void slotsMoveOnlyBetweenTwoShards() {
        assertThat(IntStream.rangeClosed(1, 50).mapToObj(i -> generator(7).round(Generator.PAIRS + i)))
                .filteredOn(round -> round.step().orElseThrow() == Step.MOVE)
                .isNotEmpty()
                .allMatch(round -> round.layout().cluster() && round.layout().shards() == 2);
    }

    private static List<Round> matrix(long seed) {
        return IntStream.rangeClosed(1, Generator.PAIRS)
                .mapToObj(generator(seed)::round)
                .toList();
    }

    private static Generator generator(long seed) {
        return new Generator(seed, Optional.empty(), Optional.empty());
    }
}
