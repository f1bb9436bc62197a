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
    private static final ReplicationPosition POINT = ReplicationPosition.of(FORMER, 1000);

    @Test
    void dataHoldsWhatItsHistoryHasPassed() {
        assertThat(POINT.isIn(FORMER, 1000, ResumePoint.UNKNOWN)).isTrue();
        assertThat(POINT.isIn(FORMER, 999, ResumePoint.UNKNOWN)).isFalse();
        assertThat(POINT.isIn(MINE, 5000, ResumePoint.UNKNOWN)).isFalse();
    }

    /** {@code second_repl_offset} is the offset of the first byte that the new primary did not receive. */
    @Test
    void aPromotedReplicaHoldsWhatItHadReceived() {
        assertThat(POINT.isIn(MINE, 5000, new ResumePoint(FORMER, 1001))).isTrue();
        assertThat(POINT.isIn(MINE, 5000, new ResumePoint(FORMER, 1000))).isFalse();
        assertThat(POINT.isIn(MINE, 5000, new ResumePoint("c".repeat(40), 5000))).isFalse();
    }

    @Test
    void aForkCarriesOnWhatLiesBeforeIt() {
        HistoryFork fork = HistoryFork.of(MINE, new ResumePoint(FORMER, 1001)).orElseThrow();

        assertThat(fork.translate(POINT)).contains(ReplicationPosition.of(MINE, 1000));
        assertThat(fork.translate(ReplicationPosition.of(FORMER, 1001))).isEmpty();
        assertThat(fork.translate(ReplicationPosition.NOWHERE)).isEmpty();
        assertThat(HistoryFork.of(fork.toMap())).contains(fork);
        assertThat(HistoryFork.of(MINE, ResumePoint.UNKNOWN)).isEmpty();
    }

    @Test
    void repliesAndOrdersCarryIt() {
        assertThat(ReplicationPosition.of(POINT.toMap())).contains(POINT);
        assertThat(ReplicationPosition.of(Map.of("moved", 5L))).isEmpty();
        Endpoint owner = new Endpoint(new NodeId(MINE), "127.0.0.1", 7000, 17_000);
        SlotCommand.RestoreKeys order = new SlotCommand.RestoreKeys(SlotSet.parse("1-5"), owner, 250, Optional.of(POINT));
        GuardedCommand command = new GuardedCommand(77, new Guard(5, "s1", 2, 123_456_789), order);
        assertThat(GuardedCommand.decode(command.encode())).isEqualTo(command);
    }
}
