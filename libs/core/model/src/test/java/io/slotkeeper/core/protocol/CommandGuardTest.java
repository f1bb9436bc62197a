package io.slotkeeper.core.protocol;

import static io.slotkeeper.proptest.Generators.MAX_SIZE;
import static io.slotkeeper.proptest.Generators.ints;
import static io.slotkeeper.proptest.Generators.lists;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.proptest.Property;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CommandGuardTest {
    private static final long NEVER = Long.MAX_VALUE;

    private final CommandGuard guard = new CommandGuard(Optional::empty);

    private Optional<Result> check(long term, String shard, long epoch, long notAfter, long now) {
        return check(new AgentCommand.Report(), new Guard(term, shard, epoch, notAfter), now);
    }

    private Optional<Result> check(AgentCommand command, Guard of, long now) {
        return guard.check(new GuardedCommand(1, of, command), now).map(CommandGuard.Refusal::result);
    }

    @Test
    void refusesACommandForAnotherProcess() {
        ReportedNodeState node = Samples.primaryView(1);
        CommandGuard ofNode = new CommandGuard(() -> Optional.of(node));
        Guard valid = new Guard(1, "s1", 1, NEVER);

        assertThat(ofNode.check(new GuardedCommand(1, valid, node.runId(), new AgentCommand.Yield()), 0))
                .isEmpty();
        assertThat(ofNode.check(new GuardedCommand(2, valid, "earlier", new AgentCommand.Yield()), 0))
                .map(CommandGuard.Refusal::result)
                .contains(Result.REFUSED_LATE);
    }

    @Test
    void acceptsTheSameNumbersAgain() {
        assertThat(check(3, "s1", 2, NEVER, 0)).isEmpty();
        assertThat(check(3, "s1", 2, NEVER, 0)).isEmpty();
    }

    @Test
    void refusesAnOlderTermEvenWithANewerEpoch() {
        assertThat(check(3, "s1", 2, NEVER, 0)).isEmpty();
        assertThat(check(2, "s1", 9, NEVER, 0)).contains(Result.REFUSED_STALE);
        assertThat(check(3, "s1", 2, NEVER, 0)).isEmpty();
    }

    @Test
    void refusesAnOlderEpochOfTheSameShardOnly() {
        assertThat(check(3, "s1", 5, NEVER, 0)).isEmpty();
        assertThat(check(4, "s1", 4, NEVER, 0)).contains(Result.REFUSED_STALE);
        assertThat(check(4, "s2", 1, NEVER, 0)).isEmpty();
        assertThat(check(4, "", 0, NEVER, 0)).isEmpty();
        // The term of a refused command is still recorded.
        assertThat(check(3, "s2", 1, NEVER, 0)).contains(Result.REFUSED_STALE);
    }

    /**
     * The terms and epochs of the new coordinator generation start over. Those of the previous generation, which may
     * come back, keep growing.
     */
    @Test
    void acceptsANewGenerationAndRefusesThePreviousOne() {
        assertThat(check(400, "s1", 90, NEVER, 0)).isEmpty();
        assertThat(check(FencingToken.of(7, 1), "s1", FencingToken.of(7, 1), NEVER, 0))
                .isEmpty();
        assertThat(check(FencingToken.of(7, 2), "s1", FencingToken.of(7, 2), NEVER, 0))
                .isEmpty();
        assertThat(check(401, "s1", 91, NEVER, 0)).contains(Result.REFUSED_STALE);
        assertThat(check(FencingToken.of(8, 1), "s1", FencingToken.of(8, 1), NEVER, 0))
                .isEmpty();
        assertThat(check(FencingToken.of(7, 3), "s1", FencingToken.of(7, 3), NEVER, 0))
                .contains(Result.REFUSED_STALE);
    }

    @Test
    void checkMembersIsAcceptedWithAnyTerm() {
        AgentCommand.CheckMembers checkMembers = new AgentCommand.CheckMembers(List.of());
        assertThat(check(3, "", 0, NEVER, 0)).isEmpty();
        assertThat(check(checkMembers, new Guard(1, "", 0, NEVER), 0)).isEmpty();
        assertThat(check(checkMembers, new Guard(9, "", 0, NEVER), 0)).isEmpty();
        assertThat(check(3, "", 0, NEVER, 0)).isEmpty();
    }

    @Test
    void startsUpToTheDeadlineAndNotAfter() {
        assertThat(check(1, "s1", 1, 100, 100)).isEmpty();
        assertThat(check(1, "s1", 1, 100, 101)).contains(Result.REFUSED_LATE);
        // The monotonic clock may be negative and may wrap.
        assertThat(check(1, "s1", 1, Long.MIN_VALUE + 10, Long.MAX_VALUE - 5)).isEmpty();
    }

    @Test
    void aCommandToReleaseSlotsIsRefusedAfterAPromotionOvertookIt() {
        AgentCommand promote = new AgentCommand.Promote(
                SlotSet.all(),
                SlotSet.empty(),
                0,
                "",
                "",
                LeaseTiming.defaults(),
                List.of(),
                List.of(),
                Optional.empty());
        Guard before = new Guard(1, "s1", 4, NEVER);
        assertThat(check(new AgentCommand.Yield(), before, 0)).isEmpty();
        assertThat(check(promote, before, 0)).isEmpty();

        assertThat(check(new AgentCommand.Yield(), before, 0)).contains(Result.REFUSED_STALE);
        assertThat(check(promote, before, 0)).isEmpty();
        assertThat(check(new SlotCommand.SetSlots(List.of()), before, 0)).contains(Result.REFUSED_STALE);
        assertThat(check(new AgentCommand.Fence(), before, 0)).isEmpty();
        assertThat(check(new AgentCommand.Yield(), new Guard(1, "s2", 4, NEVER), 0))
                .isEmpty();
        assertThat(check(new AgentCommand.Yield(), new Guard(1, "s1", 5, NEVER), 0))
                .isEmpty();
    }

    @Test
    void duplicateCommandsAreDetectedPerTerm() {
        GuardedCommand first = new GuardedCommand(7, new Guard(1, "s1", 1, NEVER), new AgentCommand.Fence());
        assertThat(guard.tryRemember(first)).isTrue();
        assertThat(guard.check(first, 0)).isEmpty();
        assertThat(guard.tryRemember(first)).isFalse();

        assertThat(check(2, "", 0, NEVER, 0)).isEmpty();
        GuardedCommand second = new GuardedCommand(7, new Guard(2, "s1", 1, NEVER), new AgentCommand.Fence());
        assertThat(guard.tryRemember(second))
                .as("a new leader restarts the command IDs")
                .isTrue();
        assertThat(guard.check(second, 0)).isEmpty();
        assertThat(guard.tryRemember(second)).isFalse();
    }

    @Test
    void neverAcceptsALowerTermOrEpochThanBefore() {
        Property.check(1000, input -> {
            List<Integer> numbers = input.draw("numbers", lists(ints(0, 5), 0, MAX_SIZE));
            CommandGuard fresh = new CommandGuard(Optional::empty);
            long term = 0;
            long epoch = 0;
            for (int i = 0; i + 1 < numbers.size(); i += 2) {
                Guard next = new Guard(numbers.get(i), "s1", numbers.get(i + 1), NEVER);
                if (fresh.check(new GuardedCommand(i, next, new AgentCommand.Report()), 0)
                        .isEmpty()) {
                    assertThat(next.term()).isGreaterThanOrEqualTo(term);
                    assertThat(next.epoch()).isGreaterThanOrEqualTo(epoch);
                    term = next.term();
                    epoch = next.epoch();
                }
            }
        });
    }
}
