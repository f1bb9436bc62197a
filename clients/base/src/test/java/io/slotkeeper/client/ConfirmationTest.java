package io.slotkeeper.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.core.slot.KeySlot;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class ConfirmationTest {
    private final RuntimeException denied = new IllegalStateException("NOPERM no access");
    private final FakeShard shard = new FakeShard();

    @Test
    void theAcksOfACurrentMapConfirmAWrite() {
        Confirmation write = begin("SET");

        assertThat(write.nextCommands()).containsExactly(List.of("WAIT", "2", "100"));
        write.onReplies(List.of(2L));

        assertConfirmed(write);
    }

    @Test
    void withoutACurrentMapAllReplicasAreNeeded() {
        shard.advance(3000);
        assertThat(replicasAskedBy(begin("SET"))).isEqualTo("3");

        shard.currentAt = OptionalLong.empty();
        assertThat(replicasAskedBy(begin("SET"))).isEqualTo("3");
    }

    @Test
    void aReplyDoesNotCountIfTheMapExpiredBeforeIt() {
        Confirmation write = begin("SET");
        assertThat(replicasAskedBy(write)).isEqualTo("2");

        shard.advance(3001);
        write.onReplies(List.of(2L));

        assertThat(write.isPending()).isTrue();
        assertThat(replicasAskedBy(write)).isEqualTo("3");
    }

    @Test
    void aWriteIsConfirmedOnceTheSetHasShrunk() {
        Confirmation write = begin("SET");
        answer(write, 1L);
        assertThat(write.isPending()).isTrue();

        shard.publish(1, OptionalInt.of(1));
        answer(write, 1L);

        assertConfirmed(write);
    }

    @Test
    void theWaitsGrowAndEndAtTheTimeout() {
        Confirmation write = begin("SET");
        List<Long> waits = new ArrayList<>();
        while (write.isPending()) {
            waits.add(Long.parseLong(write.nextCommands().get(0).get(2)));
            shard.advance(waits.get(waits.size() - 1));
            write.onReplies(List.of(1L));
        }

        assertThat(waits).startsWith(100L, 200L, 400L, 500L, 500L).endsWith(400L);
        assertThat(write.failure().orElseThrow()).contains("1 of 3 required replicas", "5000 ms");
    }

    @Test
    void aNodeThatWasElectedAgainMayHaveLostTheWrite() {
        Confirmation write = begin("SET");
        shard.publish(3, OptionalInt.of(1));

        answer(write, 3L);

        assertThat(write.failure().orElseThrow()).contains("the primary of s1 has changed");
    }

    @Test
    void anErrorOfWaitLeavesTheOutcomeUnknown() {
        Confirmation write = begin("SET");

        answer(write, denied);

        assertThat(write.failure().orElseThrow()).contains("WAIT failed (NOPERM no access)");
    }

    @Test
    void writesThatCannotBeConfirmedAreRefused() {
        assertThat(begin("SET").refusal()).isEmpty();
        Confirmation onReplica = shard.confirmer.begin("10.0.0.2:6379");
        assertThat(onReplica.refusal().orElseThrow()).contains("10.0.0.2:6379 is not a primary");
        assertThat(onReplica.isMisdirected()).isTrue();

        shard.publish(1, OptionalInt.empty());
        assertThat(begin("SET").refusal().orElseThrow()).contains("--write-safety confirmed");

        shard.map = SlotMap.empty();
        assertThat(begin("SET").refusal().orElseThrow()).contains("no coordinator");
        assertThat(begin("SET").isMisdirected()).isFalse();
    }

    @Test
    void aBlockingWriteNeedsAMarkerInTheShardsSlots() {
        Confirmation pop = begin("blpop");
        List<List<String>> commands = pop.nextCommands();
        assertThat(commands).extracting(command -> command.get(0)).containsExactly("PSETEX", "UNLINK", "WAIT");
        assertThat(FakeShard.SLOTS.contains(KeySlot.of(commands.get(0).get(1)))).isTrue();

        pop.onReplies(List.of(new IllegalStateException("ASK 150 10.0.0.9:6379"), 0L, 2L));
        assertThat(pop.isPending()).isTrue();
        answer(pop, "OK", 1L, 2L);

        assertConfirmed(pop);
    }

    @Test
    void aBlockingWriteIsNotConfirmedWithoutItsMarker() {
        Confirmation pop = begin("BLPOP");
        while (pop.isPending()) {
            answer(pop, denied, denied, 2L);
        }

        assertThat(pop.failure().orElseThrow()).contains("slotkeeper:confirm:*", "NOPERM");
    }

    @Test
    void markersFollowAnUnknownOutcomeUntilOneIsConfirmed() {
        begin("SET").abandon("the connection broke");

        Confirmation retry = begin("SET");
        answer(retry, "OK", 1L, 1L);
        assertThat(begin("SET").nextCommands()).hasSize(3);
        answer(retry, 2L);

        assertConfirmed(retry);
        assertThat(begin("SET").nextCommands()).hasSize(1);
    }

    @Test
    void aClientThatMayNotWriteMarkersRecoversFromAnUnknownOutcome() {
        begin("SET").abandon("the connection broke");

        Confirmation next = begin("SET");
        while (next.isPending()) {
            answer(next, denied, denied, 2L);
        }

        assertConfirmed(next);
        assertThat(begin("SET").nextCommands()).hasSize(1);
    }

    @Test
    void theBlockingMethodSendsNothingAfterAFailure() {
        List<String> sent = new ArrayList<>();

        assertThatThrownBy(() -> shard.confirmer.write(FakeShard.PRIMARY, "BLPOP", () -> "job", (name, arguments) -> {
                    sent.add(name);
                    throw new IllegalStateException("connection reset");
                }))
                .isInstanceOf(UnconfirmedWriteException.class);
        assertThat(sent).containsExactly("PSETEX");
    }

    @Test
    void scriptsAndUnknownCommandsAreWrites() {
        RetryPolicy policy = RetryPolicy.DEFAULT.withConfirmedWrites().withResend(Resend.EVERYTHING);

        assertThat(List.of("set", "EVAL", "FCALL", "BLPOP", "XREADGROUP", "GETEX", "SORT", "FUNCTION", "NEW.COMMAND"))
                .allMatch(policy::mustConfirm)
                .noneMatch(RetryPolicy.DEFAULT::mustConfirm);
        assertThat(List.of("get", "EVAL_RO", "XREAD", "PING", "PUBLISH", "CLUSTER"))
                .noneMatch(policy::mustConfirm);
    }

    private Confirmation begin(String command) {
        Confirmation confirmation = shard.confirmer.begin(FakeShard.PRIMARY);
        confirmation.add(command);
        return confirmation;
    }

    private static String replicasAskedBy(Confirmation write) {
        return write.nextCommands().get(0).get(1);
    }

    private static void answer(Confirmation write, Object... replies) {
        assertThat(write.nextCommands()).hasSize(replies.length);
        write.onReplies(List.of(replies));
    }

    private static void assertConfirmed(Confirmation write) {
        assertThat(write.isPending()).isFalse();
        assertThat(write.failure()).isEmpty();
    }
}
