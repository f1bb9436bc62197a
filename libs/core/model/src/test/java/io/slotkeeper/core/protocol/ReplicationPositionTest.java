package io.slotkeeper.core.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReplicationPositionTest {
    private static final String CURRENT = "a".repeat(40);
    private static final String FORMER = "b".repeat(40);
    private static final ReplicationPosition POSITION = ReplicationPosition.of(FORMER, 1000);

    @Test
    void dataContainsEveryPositionUpToItsOffset() {
        assertThat(POSITION.isIn(FORMER, 1000, ResumePoint.UNKNOWN)).isTrue();
        assertThat(POSITION.isIn(FORMER, 999, ResumePoint.UNKNOWN)).isFalse();
        assertThat(POSITION.isIn(CURRENT, 5000, ResumePoint.UNKNOWN)).isFalse();
    }

    /** {@code second_repl_offset} is the offset of the first byte that the new primary did not receive. */
    @Test
    void aPromotedReplicaContainsThePositionsThatItReceived() {
        assertThat(POSITION.isIn(CURRENT, 5000, new ResumePoint(FORMER, 1001))).isTrue();
        assertThat(POSITION.isIn(CURRENT, 5000, new ResumePoint(FORMER, 1000))).isFalse();
        assertThat(POSITION.isIn(CURRENT, 5000, new ResumePoint("c".repeat(40), 5000)))
                .isFalse();
    }

    @Test
    void aForkTranslatesPositionsBeforeIt() {
        HistoryFork fork =
                HistoryFork.of(CURRENT, new ResumePoint(FORMER, 1001)).orElseThrow();

        assertThat(fork.translate(POSITION)).contains(ReplicationPosition.of(CURRENT, 1000));
        assertThat(fork.translate(ReplicationPosition.of(FORMER, 1001))).isEmpty();
        assertThat(fork.translate(ReplicationPosition.NOWHERE)).isEmpty();
        assertThat(HistoryFork.of(fork.toMap())).contains(fork);
        assertThat(HistoryFork.of(CURRENT, ResumePoint.UNKNOWN)).isEmpty();
    }

    @Test
    void roundTripsInRepliesAndCommands() {
        assertThat(ReplicationPosition.of(POSITION.toMap())).contains(POSITION);
        assertThat(ReplicationPosition.of(Map.of("moved", 5L))).isEmpty();
        Endpoint owner = new Endpoint(new NodeId(CURRENT), "127.0.0.1", 7000, 17_000);
        SlotCommand.RestoreKeys restore =
                new SlotCommand.RestoreKeys(SlotSet.parse("1-5"), owner, 250, Optional.of(POSITION));
        GuardedCommand command = new GuardedCommand(77, new Guard(5, "s1", 2, 123_456_789), restore);
        assertThat(GuardedCommand.decode(command.encode())).isEqualTo(command);
    }
}
