package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.MoveObstacle;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.protocol.MigrationTraits;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.SlotOrder;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Applies {@link MoveChecks} before any engine migrates the keys of a slot batch. A failed check pauses the operation.
 */
final class Preflight {
    /** Some search modules send index definitions to a node shortly after it has joined. */
    private static final long GRACE_MILLIS = 2000;

    private static final Order QUESTION = new SlotOrder.CountKeys(SlotSet.empty());

    private final WindowRun<?> run;
    private boolean passed;
    private OptionalLong failingSinceNanos = OptionalLong.empty();

    Preflight(WindowRun<?> run) {
        this.run = run;
    }

    /**
     * Returns whether the batch may proceed. An aborting operation skips the checks, because it has to complete its
     * open batches.
     */
    boolean isPassed() {
        return passed
                || run.port
                        .state()
                        .operations()
                        .find(run.operation())
                        .filter(operation -> operation.state() == OperationState.ABORTING)
                        .isPresent();
    }

    void restart() {
        passed = false;
    }

    /** Queries both primaries before a bulk transfer or a server-side migration. */
    void checkWholeSlots(Shard from, Shard to, boolean mayBeAtomic) {
        check(
                from,
                to,
                (source, target) -> !(mayBeAtomic && MoveChecks.isAtomic(source) && MoveChecks.isAtomic(target)));
    }

    /** Queries both primaries before a key-by-key migration. */
    void checkKeyByKey(Shard from, Shard to) {
        check(from, to, (source, target) -> false);
    }

    /**
     * Returns whether the target has enough free memory for the batch. Without it, the target would evict keys or
     * reject writes.
     */
    boolean checkMemory(MigrationPort.Result counted, Shard to, long expectedBytes) {
        OptionalLong left = PlanWeighing.memoryLeft(counted);
        if (left.isEmpty() || left.getAsLong() >= expectedBytes) {
            return true;
        }
        MoveProblem problem = MoveProblem.TARGET_OUT_OF_MEMORY;
        String text = "the next " + run.window().move().slots().size() + " slots need about " + expectedBytes + " bytes, but shard " + to.id() + " has only " + left.getAsLong() + " bytes free";
        run.failure = Optional.of(new MigrationFailure(problem, problem.say(text)));
        run.retryAfter(WindowRun.PROBLEM_MILLIS);
        return false;
    }

    private void check(Shard from, Shard to, BiPredicate<MigrationPort.Result, MigrationPort.Result> isCopied) {
        SlotMove move = run.window().move();
        ask(
                from,
                first -> ask(to, second -> {
                    Optional<MigrationTraits> source = MigrationTraits.of(first.figures());
                    Optional<MigrationTraits> target = MigrationTraits.of(second.figures());
                    judge(Stream.concat(
                                    MoveChecks.ofIndexes(move, source, target),
                                    isCopied.test(first, second)
                                            ? MoveChecks.ofCommands(move, source, target)
                                            : Stream.empty())
                            .toList());
                }));
    }

    private void ask(Shard shard, Consumer<MigrationPort.Result> then) {
        if (run.serves(shard)) {
            run.order(shard.primary(), shard.id(), QUESTION, WindowRun.ORDER_MILLIS, result -> {
                if (result.done()) {
                    then.accept(result);
                }
            });
        }
    }

    private void judge(List<MoveObstacle> obstacles) {
        passed = obstacles.isEmpty();
        if (passed) {
            failingSinceNanos = OptionalLong.empty();
            return;
        }
        long since = failingSinceNanos.orElse(run.port.now().nanos());
        failingSinceNanos = OptionalLong.of(since);
        MoveObstacle first = obstacles.get(0);
        MoveProblem problem = MoveProblem.valueOf(first.code());
        if (problem != MoveProblem.INDEXES_MISSING || run.port.now().millisSince(since) >= GRACE_MILLIS) {
            run.failure = Optional.of(new MigrationFailure(problem, problem.say(first.text())));
        }
        run.trouble = first.text();
        run.retryAfter(WindowRun.PROBLEM_MILLIS);
    }
}
