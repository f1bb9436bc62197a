package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.MoveObstacle;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.MigrationTraits;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Applies {@link MoveChecks} before any engine migrates the keys of a slot batch. A failed check pauses the operation.
 */
final class BatchPreflight {
    /** Some search modules send index definitions to a node shortly after it has joined. */
    private static final long GRACE_MILLIS = 2000;

    private static final AgentCommand QUERY = new SlotCommand.CountKeys(SlotSet.empty());

    private final AbstractMigrationEngine<?> engine;
    private boolean passed;
    private OptionalLong failingSinceNanos = OptionalLong.empty();

    BatchPreflight(AbstractMigrationEngine<?> engine) {
        this.engine = engine;
    }

    /**
     * Returns whether the batch may proceed. An aborting operation skips the checks, because it has to complete its
     * open batches.
     */
    boolean isPassed() {
        return passed || isAborting();
    }

    boolean isAborting() {
        return engine.port
                .state()
                .operations()
                .find(engine.operation())
                .filter(operation -> operation.state() == OperationState.ABORTING)
                .isPresent();
    }

    void restart() {
        passed = false;
    }

    /** Queries both primaries before a bulk transfer. */
    void checkBulkTransfer(Shard from, Shard to) {
        check(from, to, true);
    }

    /** Queries both primaries before a key-by-key migration. */
    void checkKeyByKey(Shard from, Shard to) {
        check(from, to, false);
    }

    /**
     * Returns whether the target has enough free memory for the batch. Without it, the target would evict keys or
     * reject writes.
     */
    boolean checkMemory(MigrationPort.Result reply, Shard to, long expectedBytes) {
        OptionalLong left = PlanEstimator.memoryLeft(reply);
        boolean mayEvict = MoveChecks.allowedEvictions(
                        engine.port, engine.batch().move())
                .equals(Optional.of(SlotCommand.CopySlots.Evictions.SOURCE_AND_TARGET));
        if (mayEvict || left.isEmpty() || left.getAsLong() >= expectedBytes) {
            return true;
        }
        MoveProblem problem = MoveProblem.TARGET_OUT_OF_MEMORY;
        String text = "the next " + engine.batch().move().slots().size() + " slots need about " + expectedBytes
                + " bytes, but shard " + to.id() + " has only " + left.getAsLong() + " bytes free";
        engine.failure = Optional.of(new MigrationFailure(problem, problem.message(text)));
        engine.retryAfter(AbstractMigrationEngine.PROBLEM_RETRY_MILLIS);
        return false;
    }

    private void check(Shard from, Shard to, boolean copied) {
        SlotMove move = engine.batch().move();
        query(
                from,
                first -> query(to, second -> {
                    Optional<MigrationTraits> source = MigrationTraits.of(first.stats());
                    Optional<MigrationTraits> target = MigrationTraits.of(second.stats());
                    evaluate(Stream.concat(
                                    MoveChecks.indexObstacles(move, source, target),
                                    copied
                                            ? Stream.concat(
                                                    MoveChecks.commandObstacles(move, source, target),
                                                    MoveChecks.durabilityObstacles(engine.port, move, source, target))
                                            : Stream.empty())
                            .toList());
                }));
    }

    private void query(Shard shard, Consumer<MigrationPort.Result> callback) {
        if (engine.checkServing(shard)) {
            engine.sendCommand(
                    shard.primary(), shard.id(), QUERY, AbstractMigrationEngine.COMMAND_TIMEOUT_MILLIS, result -> {
                        if (result.done()) {
                            callback.accept(result);
                        }
                    });
        }
    }

    private void evaluate(List<MoveObstacle> obstacles) {
        passed = obstacles.isEmpty();
        if (passed) {
            failingSinceNanos = OptionalLong.empty();
            return;
        }
        long since = failingSinceNanos.orElse(engine.port.now().nanos());
        failingSinceNanos = OptionalLong.of(since);
        MoveObstacle first = obstacles.get(0);
        MoveProblem problem = MoveProblem.valueOf(first.code());
        if (problem != MoveProblem.INDEXES_MISSING || engine.port.now().millisSince(since) >= GRACE_MILLIS) {
            engine.failure = Optional.of(new MigrationFailure(problem, problem.message(first.text())));
        }
        engine.waitReason = first.text();
        engine.retryAfter(AbstractMigrationEngine.PROBLEM_RETRY_MILLIS);
    }
}
