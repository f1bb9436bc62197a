package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.require;
import static io.slotkeeper.core.raftlog.Preconditions.requireBatch;
import static io.slotkeeper.core.raftlog.Preconditions.requireBothActive;
import static io.slotkeeper.core.raftlog.Preconditions.requireOperation;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.CopyEnd;
import io.slotkeeper.core.operation.MoveJournal;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.operation.SlotBatch;
import io.slotkeeper.core.protocol.ReplicationPosition;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The records that take a slot batch through its {@linkplain SlotBatch.State states}. */
public sealed interface BatchRecord extends SlotMapRecord {

    /**
     * Opens slot batches. The leader commits this record before it puts any of the slots into the IMPORTING or MIGRATING
     * state.
     *
     * @param operation the id of the operation
     * @param firstBatch the number of the first batch, which must be the operation's next batch number
     * @param moves one migration for each batch; its slots must be pending in the operation
     */
    record BatchesOpened(long operation, int firstBatch, List<SlotMove> moves) implements BatchRecord {
        public BatchesOpened {
            moves = List.copyOf(moves);
        }

        @Override
        public ApplyOutcome change(ClusterState state) {
            Operation current = requireOperation(
                    state,
                    operation,
                    found -> found.state() == OperationState.RUNNING
                            && found.journal().nextBatch() == firstBatch,
                    "is not running, or has already opened batch " + firstBatch);
            boolean owned = moves.stream().allMatch(move -> isOwned(state, move));
            require(owned, RejectReason.SLOT_NOT_OWNED, "a slot is not owned by its source shard");
            try {
                ClusterState next = state.withJournal(current, current.journal().open(moves));
                return ApplyOutcome.publishedWithMigrations(next, "MIGRATION_STARTED", List.of());
            } catch (IllegalArgumentException notPending) {
                throw new Preconditions.Rejected(RejectReason.STALE_OPERATION, notPending.getMessage());
            }
        }

        private static boolean isOwned(ClusterState state, SlotMove move) {
            Optional<Shard> from = state.map().shard(move.from());
            return state.map().shard(move.to()).isPresent()
                    && from.filter(shard -> shard.slots().containsAll(move.slots()))
                            .isPresent()
                    && state.operations()
                            .batches()
                            .noneMatch(w -> w.move().slots().intersects(move.slots()));
        }
    }

    /**
     * Starts the copy phase of a batch. The target holds no keys of the batch's slots, and the source redirects no clients
     * there. From this record until the handover, every such key on the target is a copy and may be deleted.
     *
     * <p>If the batch is already being copied, it gets a new number and starts over. That invalidates any handover that was
     * proposed for the old number.
     *
     * @param operation the id of the operation
     * @param batch the batch number
     */
    record BatchCopyStarted(long operation, int batch) implements BatchRecord {

        @Override
        public ApplyOutcome change(ClusterState state) {
            Operation current = requireBatch(
                    state,
                    operation,
                    batch,
                    SlotBatch.State::canRollBack,
                    "has no batch " + batch + " that can be copied");
            return ApplyOutcome.unpublished(
                    state.withJournal(current, current.journal().copy(batch)));
        }
    }

    /**
     * Sets a batch to {@link SlotBatch.State#ATOMIC}. Only stored logs contain this record.
     *
     * @param operation the id of the operation
     * @param batch the batch number
     */
    record AtomicMigrationStarted(long operation, int batch) implements BatchRecord {

        @Override
        public ApplyOutcome change(ClusterState state) {
            Operation current =
                    requireBatch(state, operation, batch, SlotBatch.State.OPEN::equals, "has no open batch " + batch);
            requireBothActive(
                    state, current.journal().batch(batch).orElseThrow().move());
            return ApplyOutcome.unpublished(
                    state.withJournal(current, current.journal().withState(batch, SlotBatch.State.ATOMIC)));
        }
    }

    /**
     * Makes the target the owner of a batch's slots. The target holds all of their keys. The source and its replicas hold
     * either none of the keys or, if the batch was copied, identical keys that the source no longer modifies.
     *
     * @param operation the id of the operation
     * @param batch the batch number
     * @param keys the number of keys that were moved
     * @param bytes the measured memory usage of those keys
     */
    record BatchHandedOver(long operation, int batch, long keys, long bytes) implements BatchRecord {

        @Override
        public ApplyOutcome change(ClusterState state) {
            Operation current =
                    requireBatch(state, operation, batch, SlotBatch.State::canRollBack, "has no open batch " + batch);
            SlotMove move = current.journal().batch(batch).orElseThrow().move();
            Shard from = state.map().shard(move.from()).orElseThrow();
            Shard to = state.map().shard(move.to()).orElseThrow();
            requireBothActive(state, move);
            // The source shard may have been lost in the meantime, and its slots reassigned to a third shard.
            boolean owned = from.slots().union(to.slots()).containsAll(move.slots());
            require(
                    owned,
                    RejectReason.WRONG_STATE,
                    "slots " + move.slots() + " no longer belong to shard " + from.id());
            return ApplyOutcome.publishedWithMigrations(
                    state.withJournal(current, current.journal().handOver(batch, keys, bytes)),
                    "SLOTS_MOVED",
                    List.of(
                            from.withSlots(from.slots().minus(move.slots())),
                            to.withSlots(to.slots().union(move.slots()))));
        }
    }

    /**
     * Hands over a batch whose keys were copied, and records its {@link CopyEnd}.
     *
     * @param handover the handover itself, which is all that release 0.1.0 records
     * @param position the target's replication position at the moment when it had all keys
     */
    record BatchCutOver(BatchHandedOver handover, ReplicationPosition position) implements BatchRecord {

        @Override
        public ApplyOutcome change(ClusterState state) {
            long operation = handover.operation();
            int batch = handover.batch();
            Operation current = requireBatch(
                    state, operation, batch, SlotBatch.State.COPYING::equals, "is not copying batch " + batch);
            String target = current.journal().batch(batch).orElseThrow().move().to();
            CopyEnd end = new CopyEnd(
                    operation, batch, state.map().shard(target).orElseThrow().epoch(), position);
            return handover.change(state.withOperations(state.operations().with(end)));
        }
    }

    /**
     * Updates the {@link CopyEnd} of a batch after its cutover. Either the target has lost keys, or the target has a new
     * primary, which has the same position under a new replication id.
     *
     * @param operation the id of the operation
     * @param batch the batch number
     * @param position the new position; {@link ReplicationPosition#NOWHERE} if keys were lost
     */
    record CopyEndChanged(long operation, int batch, ReplicationPosition position) implements BatchRecord {

        @Override
        public ApplyOutcome change(ClusterState state) {
            CopyEnd end = require(
                    state.operations().copyEnd(operation, batch),
                    RejectReason.STALE_OPERATION,
                    "operation " + operation + " has no batch " + batch + " that has been cut over");
            return ApplyOutcome.unpublished(
                    state.withOperations(state.operations().with(end.withPosition(position))));
        }
    }

    /**
     * Starts the rollback of a batch, or cancels that rollback so that the slots move to the target after all. The source
     * takes the slots back if no key has moved, if keys were only copied, or if slots were moved outside Slotkeeper.
     *
     * @param operation the id of the operation
     * @param batch the batch number
     * @param rollBack true to roll the batch back, false to continue its migration
     */
    record BatchDirectionChanged(long operation, int batch, boolean rollBack) implements BatchRecord {

        @Override
        public ApplyOutcome change(ClusterState state) {
            Predicate<SlotBatch.State> expected =
                    rollBack ? SlotBatch.State::canRollBack : SlotBatch.State.TAKING_BACK::equals;
            Operation current = requireBatch(
                    state, operation, batch, expected, "has no batch " + batch + " that can change direction");
            MoveJournal next = rollBack
                    ? current.journal().rollBack(batch)
                    : current.journal().withState(batch, SlotBatch.State.OPEN);
            return ApplyOutcome.unpublished(state.withJournal(current, next));
        }
    }

    /**
     * Closes batches. No node has their slots in the IMPORTING or MIGRATING state any more, and all nodes know the owner:
     * the target, or the source after a rollback. Slots that were rolled back become pending again, unless the operation is
     * being aborted.
     *
     * @param operation the id of the operation
     * @param batches the batch numbers
     */
    record BatchesClosed(long operation, List<Integer> batches) implements BatchRecord {
        public BatchesClosed {
            batches = List.copyOf(batches);
        }

        @Override
        public ApplyOutcome change(ClusterState state) {
            Predicate<Operation> closable = found ->
                    batches.stream().allMatch(number -> found.journal().hasBatch(number, SlotBatch.State::canClose));
            Operation current =
                    requireOperation(state, operation, closable, "has no batches " + batches + " that can be closed");
            boolean retry = current.state() != OperationState.ABORTING;
            ClusterState next = state.withJournal(current, current.journal().close(batches, retry));
            return next.operations().openMigrations().equals(state.operations().openMigrations())
                    ? ApplyOutcome.unpublished(next)
                    : ApplyOutcome.publishedWithMigrations(next, "MIGRATION_TAKEN_BACK", List.of());
        }
    }
}
