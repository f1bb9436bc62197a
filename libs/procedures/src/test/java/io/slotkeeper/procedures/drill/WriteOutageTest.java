package io.slotkeeper.procedures.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.procedures.drill.DrillLoad.Ack;
import io.slotkeeper.procedures.drill.DrillReport.DrillOutcome;
import io.slotkeeper.procedures.redis.NodeAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WriteOutageTest {
    private static final NodeAddress OLD = new NodeAddress("127.0.0.1", 1);
    private static final NodeAddress NEW = new NodeAddress("127.0.0.1", 2);

    @Test
    void theOutageCountsFromTheLastWriteOfTheOldPrimary() {
        List<Ack> acks = List.of(ack(OLD, 90), ack(OLD, 104), ack(NEW, 130), ack(NEW, 131));
        assertThat(DrillLoad.nanosUntilNewPrimary(acks, OLD, 100)).isEqualTo(26);
    }

    @Test
    void withoutAWriteAfterTheFaultTheOutageCountsFromTheLastEarlierWrite() {
        assertThat(DrillLoad.nanosUntilNewPrimary(List.of(ack(OLD, 90), ack(NEW, 130)), OLD, 100))
                .isEqualTo(40);
        assertThat(DrillLoad.nanosUntilNewPrimary(List.of(ack(OLD, 90), ack(OLD, 110)), OLD, 100))
                .isEqualTo(-1);
    }

    @Test
    void theLongestGapIsOneThatEndedAfterTheFault() {
        List<Ack> acks = List.of(ack(OLD, 10), ack(OLD, 60), ack(OLD, 98), ack(OLD, 110), ack(OLD, 112));
        assertThat(DrillLoad.longestGap(acks, 100)).isEqualTo(12);
        assertThat(DrillLoad.longestGap(List.of(), 100)).isZero();
    }

    @Test
    void exceedingTheBoundOrLosingWritesInASwitchoverIsAFailure() {
        assertThat(outcome(DrilledFault.CRASH_PRIMARY, 999, 3).failure()).isEmpty();
        assertThat(outcome(DrilledFault.CRASH_PRIMARY, 1001, 0).failure())
                .hasValueSatisfying(text -> assertThat(text).contains("1001 ms", "1000 ms"));
        assertThat(outcome(DrilledFault.SWITCHOVER, 10, 1).failure())
                .hasValueSatisfying(text -> assertThat(text).contains("1 acknowledged writes are missing"));
    }

    private static DrillOutcome outcome(DrilledFault fault, double outageMillis, long lost) {
        return new DrillOutcome(
                fault, "s1", outageMillis, fault.bound().toMillis(), Map.of(), 1000, lost, Optional.empty(), 2000);
    }

    private static Ack ack(NodeAddress node, long acked) {
        return new Ack("key", "value", 7, node, acked - 1, acked);
    }
}
