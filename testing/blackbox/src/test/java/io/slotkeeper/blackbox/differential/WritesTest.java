package io.slotkeeper.blackbox.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.blackbox.history.Event.Client;
import io.slotkeeper.blackbox.history.Event.Outcome;
import io.slotkeeper.blackbox.history.Event.Write;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WritesTest {
    private final List<Write> lost = List.of(acknowledged(10_000, "old"), acknowledged(11_000, "old"));

    @Test
    void outagesAreSummed() {
        List<Write> writes = List.of(
                acknowledged(0, "old"),
                failed(100),
                failed(200),
                acknowledged(1_100, "new"),
                write(2_000, 4_000, Outcome.ACKNOWLEDGED, "new"),
                acknowledged(4_000, "new"),
                failed(9_000));
        assertThat(Writes.outageMillis(writes, 9_500)).isEqualTo(1_000 + 2_000 + 500);
    }

    @Test
    void theLastWritesBeforeATakeoverAreATail() {
        assertThat(isTail(lost, acknowledged(9_000, "old"), failed(11_100), acknowledged(11_500, "new")))
                .isTrue();
    }

    @Test
    void writesThatAStaleReplicaLacksAreNoTail() {
        List<Write> many = List.of(acknowledged(10_000, "old"), acknowledged(10_000 + Writes.TAIL_MILLIS, "old"));
        assertThat(isTail(many, acknowledged(20_000, "new"))).isFalse();
    }

    @Test
    void writesOfASplitBrainAreNoTail() {
        assertThat(isTail(lost, acknowledged(10_500, "new"), acknowledged(11_500, "new")))
                .isFalse();
        assertThat(isTail(List.of(write(10_000, 13_000, Outcome.ACKNOWLEDGED, "old")), acknowledged(11_500, "new")))
                .isFalse();
    }

    @Test
    void writesAfterALongPauseAreNoTailEvenIfNoClientHasFoundTheSuccessor() {
        assertThat(isTail(lost, acknowledged(4_000, "old"), acknowledged(11_500, "new")))
                .isFalse();
    }

    @Test
    void writesThatARestartLosesAreNoTail() {
        assertThat(isTail(lost, acknowledged(12_000, "old"))).isFalse();
        assertThat(isTail(lost, acknowledged(12_000, "old"), acknowledged(20_000, "new")))
                .isFalse();
    }

    @Test
    void lossesOnTwoServersAreNoTail() {
        assertThat(isTail(List.of(acknowledged(10_000, "old"), acknowledged(11_000, "new"))))
                .isFalse();
    }

    private static boolean isTail(List<Write> lost, Write... kept) {
        return Writes.isTail(lost, Stream.concat(lost.stream(), Stream.of(kept)).toList());
    }

    private static Write acknowledged(long at, String server) {
        return write(at, at + 1, Outcome.ACKNOWLEDGED, server);
    }

    private static Write failed(long at) {
        return write(at, at + 1, Outcome.UNKNOWN, "Connection refused");
    }

    private static Write write(long at, long end, Outcome outcome, String detail) {
        return new Write(at, end, Client.SENTINEL, "writer", "c", List.of("key" + at), outcome, detail);
    }
}
