package io.slotkeeper.core.detect;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EarshotTest {
    private static final int AGENTS = 6;

    private final LeaderConnectivityCheck earshot = new LeaderConnectivityCheck();

    @Test
    void halfOfTheAgentsIsEnoughToStay() {
        assertThat(LeaderConnectivityCheck.isPoor(3, AGENTS)).isFalse();
        assertThat(LeaderConnectivityCheck.isPoor(2, AGENTS)).isTrue();
        assertThat(LeaderConnectivityCheck.isPoor(0, 0)).isFalse();
    }

    @Test
    void whoHearsMostLeadsOnceThatHasLasted() {
        assertThat(heirs(LeaderConnectivityCheck.ROUNDS - 1, Map.of("c2", 6, "c3", 4))).isEmpty();
        assertThat(heirs(2, Map.of("c2", 6, "c3", 4))).containsExactly("c2");
    }

    /** This happens when the agents are down. Otherwise the leadership would rotate endlessly. */
    @Test
    void nobodyLeadsWhoHearsNoMajorityEither() {
        assertThat(heirs(100, Map.of("c2", 3, "c3", 0))).isEmpty();
    }

    @Test
    void aRoundWithoutAnAnswerBeginsTheCountAnew() {
        heirs(LeaderConnectivityCheck.ROUNDS - 1, Map.of("c2", 6));
        heirs(1, Map.of());
        assertThat(heirs(LeaderConnectivityCheck.ROUNDS - 1, Map.of("c2", 6))).isEmpty();
    }

    private List<String> heirs(int rounds, Map<String, Integer> others) {
        return IntStream.range(0, rounds)
                .boxed()
                .flatMap(round -> earshot.onRound(others, AGENTS).stream())
                .toList();
    }
}
