package io.slotkeeper.core.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HistoryPointTest {
    private static final String MINE = "a".repeat(40);
    private static final String FORMER = "b".repeat(40);
    private static final HistoryPoint POINT = HistoryPoint.of(FORMER, 1000);

    @Test
    void dataHoldsWhatItsHistoryHasPassed() {
        assertThat(POINT.isIn(FORMER, 1000, Resumed.UNKNOWN)).isTrue();
        assertThat(POINT.isIn(FORMER, 999, Resumed.UNKNOWN)).isFalse();
        assertThat(POINT.isIn(MINE, 5000, Resumed.UNKNOWN)).isFalse();
    }

    /** {@code second_repl_offset} is that of the first byte which the new primary did not receive. */
    @Test
    void aPromotedReplicaHoldsWhatItHadReceived() {
        assertThat(POINT.isIn(MINE, 5000, new Resumed(FORMER, 1001))).isTrue();
        assertThat(POINT.isIn(MINE, 5000, new Resumed(FORMER, 1000))).isFalse();
        assertThat(POINT.isIn(MINE, 5000, new Resumed("c".repeat(40), 5000))).isFalse();
    }

    @Test
    void aForkCarriesOnWhatLiesBeforeIt() {
        HistoryFork fork = HistoryFork.of(MINE, new Resumed(FORMER, 1001)).orElseThrow();

        assertThat(fork.carry(POINT)).contains(HistoryPoint.of(MINE, 1000));
        assertThat(fork.carry(HistoryPoint.of(FORMER, 1001))).isEmpty();
        assertThat(fork.carry(HistoryPoint.NOWHERE)).isEmpty();
        assertThat(HistoryFork.of(fork.toMap())).contains(fork);
        assertThat(HistoryFork.of(MINE, Resumed.UNKNOWN)).isEmpty();
    }

    @Test
    void repliesAndOrdersCarryIt() {
        assertThat(HistoryPoint.of(POINT.toMap())).contains(POINT);
        assertThat(HistoryPoint.of(Map.of("moved", 5L))).isEmpty();
        Endpoint owner = new Endpoint(new NodeId(MINE), "127.0.0.1", 7000, 17_000);
        SlotOrder.RestoreKeys order = new SlotOrder.RestoreKeys(SlotSet.parse("1-5"), owner, 250, Optional.of(POINT));
        GuardedOrder command = new GuardedOrder(77, new Guard(5, "s1", 2, 123_456_789), order);
        assertThat(GuardedOrder.decode(command.encode())).isEqualTo(command);
    }
}
