package io.slotkeeper.core.detect;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LeaderConnectivityCheckTest {
    private static final int AGENTS = 6;

    private final LeaderConnectivityCheck check = new LeaderConnectivityCheck();

    @Test
    void reachingHalfOfTheAgentsIsEnough() {
        assertThat(LeaderConnectivityCheck.isPoor(3, AGENTS)).isFalse();
        assertThat(LeaderConnectivityCheck.isPoor(2, AGENTS)).isTrue();
        assertThat(LeaderConnectivityCheck.isPoor(0, 0)).isFalse();
    }

    @Test
    void theBestConnectedCoordinatorIsChosenAfterEnoughRounds() {
        assertThat(successors(LeaderConnectivityCheck.ROUNDS - 1, Map.of("c2", 6, "c3", 4)))
                .isEmpty();
        assertThat(successors(2, Map.of("c2", 6, "c3", 4))).containsExactly("c2");
    }

    /** This happens when the agents are down. Otherwise the leadership would rotate endlessly. */
    @Test
    void aCoordinatorWithoutAMajorityOfAgentsIsNeverChosen() {
        assertThat(successors(100, Map.of("c2", 3, "c3", 0))).isEmpty();
    }

    @Test
    void aRoundWithoutRepliesResetsTheCount() {
        successors(LeaderConnectivityCheck.ROUNDS - 1, Map.of("c2", 6));
        successors(1, Map.of());
        assertThat(successors(LeaderConnectivityCheck.ROUNDS - 1, Map.of("c2", 6)))
                .isEmpty();
    }

    @Test
    void aLeaderWhoseMessagesReachNoQuorumMakesWayAfterEnoughRounds() {
        assertThat(transfers(LeaderConnectivityCheck.ROUNDS - 1, 0, 2)).isZero();
        assertThat(transfers(1, 1, 2)).isZero();
        assertThat(transfers(LeaderConnectivityCheck.ROUNDS - 1, 1, 4)).isZero();
        assertThat(transfers(2, 1, 4)).isOne();
    }

    @Test
    void aQuorumOfRepliesKeepsTheLeadership() {
        assertThat(transfers(100, 0, 0)).isZero();
        assertThat(transfers(100, 1, 2)).isZero();
        assertThat(transfers(100, 2, 4)).isZero();
    }

    private long transfers(int rounds, int replies, int queried) {
        return IntStream.range(0, rounds)
                .filter(round -> check.onReplies(replies, queried))
                .count();
    }

    private List<String> successors(int rounds, Map<String, Integer> others) {
        return IntStream.range(0, rounds)
                .boxed()
                .flatMap(round -> check.onRound(others, AGENTS).stream())
                .toList();
    }
}
