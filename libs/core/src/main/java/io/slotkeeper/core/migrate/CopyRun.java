package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.operation.MoveWindow;
import io.slotkeeper.core.protocol.CopyStep;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.HistoryPoint;
import io.slotkeeper.core.protocol.MoveFigures;
import io.slotkeeper.core.protocol.MoveLimits;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.SlotMark;
import io.slotkeeper.core.protocol.SlotOrder;
import io.slotkeeper.core.record.RecordType;
import io.slotkeeper.core.record.WindowCopying;
import io.slotkeeper.core.record.WindowHandedOver;
import io.slotkeeper.core.record.WindowSwitched;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Copies the keys of a slot batch to the target while the source keeps serving them. Once the target has all keys, one
 * log record gives it the slots, and a {@link CutoverRun} takes over the batch.
 *
 * <pre>
 * batch state  steps                                                     final record
 * COPYING      1. stop any earlier copy, delete its keys on the target   WINDOW_SWITCHED, while the
 *              2. set the slots to IMPORTING on the target               source's writes are paused
 *              3. copy keys until few are left
 *              4. pause writes on the source, copy the rest
 * DISCARDING   stop the copy, delete its keys on the target              WINDOWS_CLOSED
 * </pre>
 *
 * <p>If the source no longer owns some of the slots, the batch is rolled back (WINDOW_TURNED). Any other failure
 * restarts the copy.
 */
final class CopyRun extends WindowRun<CopyRun.Step> {
    enum Step {
        STOPPING,
        CLEARING,
        MARKING,
        BEGINNING,
        COPYING,
        FINISHING,
        COMMITTING,
        /** The last step of DISCARDING; it follows CLEARING. */
        SETTLED
    }

    /**
     * How long the source's writes may be paused for the remaining keys. The time doubles whenever it was too short.
     */
    private static final long FINISH_MILLIS = 500;
    /** The upper limit of that time. It is enough for a big key that changes constantly. */
    private static final long LONGEST_FINISH_MILLIS = 8_000;

    /** The additional time for committing the record. It ends long before the source's write pause expires. */
    private static final long COMMIT_MILLIS = 1000;

    /**
     * How many commands in a row may copy only changed keys. If keys change that fast, only a write pause lets the copy
     * complete.
     */
    private static final int MOST_IDLE_SLICES = 20;

    /** How long to wait for a target replica that is down. A restarted replica is back within this time. */
    private static final long REPLICA_BACK_MILLIS = 10_000;

    private int idleSlices;
    private long finishMillis = FINISH_MILLIS;
    private long finishedNanos;
    /** The epochs of both shards when the final write pause began. An election since then may have ended that pause. */
    private List<Long> finishedEpochs = List.of();
    /** The target's replication position when it had received all keys. */
    private Optional<HistoryPoint> copied = Optional.empty();

    CopyRun(MigrationPort port, Budget budget, Pace pace, long operation, MoveWindow window) {
        super(port, budget, pace, operation, window, Step.STOPPING);
    }

    @Override
    public MigrationEngine follow(MoveWindow now) {
        if (now.state() != MoveWindow.State.SWITCHED) {
            return super.follow(now);
        }
        if (ordering) {
            // Let the pending copy command on the source complete first.
            return this;
        }
        CutoverRun cutover = new CutoverRun(port, budget, pace, operation(), now);
        cutover.onCopyComplete(finishedEpochs, copied);
        return cutover;
    }

    @Override
    public boolean handles(MoveWindow.State state) {
        return state.isCopy();
    }

    @Override
    public boolean isSettled() {
        return step == Step.SETTLED;
    }

    /** A copy can be rolled back, because no client is redirected to the target before the handover. */
    @Override
    public boolean isUntouched() {
        return window().state() == MoveWindow.State.COPYING && !ordering;
    }

    @Override
    public boolean isHandingOver() {
        return step == Step.FINISHING || step == Step.COMMITTING;
    }

    @Override
    Step restartStep() {
        return Step.STOPPING;
    }

    @Override
    void restart() {
        super.restart();
        budget.leave(window().number());
    }

    @Override
    void runStep(Shard from, Shard to, boolean mayMove) {
        switch (window().state()) {
            case COPYING -> copy(from, to, mayMove);
            case DISCARDING -> discard(from, to);
            case OPEN, HANDED_OVER, TAKING_BACK, SWITCHED, ATOMIC ->
                throw new IllegalStateException("the batch is not in a copy state: " + window());
        }
    }

    private void copy(Shard from, Shard to, boolean mayMove) {
        if (step == Step.COMMITTING) {
            // Commit even if no node responds: the source's writes stay paused until the log has decided.
            commit(from, to);
            return;
        }
        // Clear IMPORTING states that name a former source first: that node may not withdraw its claim while they
        // exist.
        boolean clearing = (step == Step.STOPPING || step == Step.CLEARING) && importsFromAnother(to);
        if (isGivenUp() || !serve(from, to) || isTakenAway(from) || (!clearing && isContested(from, to))) {
            return;
        }
        switch (step) {
            case STOPPING -> send(from, to, CopyStep.STOP, limits(ORDER_MILLIS), result -> step = Step.CLEARING);
            case CLEARING -> purge(to, window().move().slots(), source, Step.MARKING);
            case MARKING -> {
                if (!isGivingAway(to) && !isTakingOver(from) && mayMove && isDueToMark(from, to)) {
                    mark(to, SlotMark.Kind.IMPORTING, source, result -> step = result.done() ? Step.BEGINNING : step);
                }
            }
            case BEGINNING -> {
                if (mayMove
                        && !isTakingOver(from)
                        && !budget.awaitsCleanup(target)
                        && budget.enter(window().number(), source, target)) {
                    slice(from, to, CopyStep.BEGIN);
                }
            }
            case COPYING -> {
                if (mayMove) {
                    slice(from, to, CopyStep.GO_ON);
                }
            }
            case FINISHING -> finish(from, to);
            case COMMITTING, SETTLED -> throw new IllegalStateException(step + " in " + window());
        }
    }

    /**
     * Waits while the source is itself the target of a cutover, and returns whether it is. A cutover may be repeated
     * until its batch is closed, and would end the write pause that this batch needs.
     */
    private boolean isTakingOver(Shard from) {
        boolean taking = switchedMoves().anyMatch(other -> other.to().equals(from.id()));
        if (taking) {
            retrySoon("shard " + from.id() + " must first finish taking over other slots");
        }
        return taking;
    }

    private boolean importsFromAnother(Shard to) {
        return port.openSlots(to.primary()).stream()
                .anyMatch(open -> !open.peer().equals(source)
                        && open.slots().intersects(window().move().slots()));
    }

    /**
     * Returns whether to set the IMPORTING state now, and reserves the route or the queue entry for it. The state is
     * set as late as possible, because a node lists each such slot in {@code CLUSTER NODES} and {@code nodes.conf}.
     */
    private boolean isDueToMark(Shard from, Shard to) {
        return budget.enter(window().number(), source, target)
                || (budget.mayOverlap(from, to) && budget.queue(window().number(), target));
    }

    private void slice(Shard from, Shard to, CopyStep what) {
        Optional<MoveLimits> limits = budget.take(0);
        if (limits.isEmpty()) {
            return;
        }
        long begun = port.now().nanos();
        long before = what == CopyStep.BEGIN ? 0 : moved;
        long bytesBefore = what == CopyStep.BEGIN ? 0 : bytes;
        send(from, to, what, limits.get(), result -> {
            MoveFigures figures = MoveFigures.of(result.figures());
            budget.spent(limits.get(), figures.moved() - before);
            pace.moved(from.id(), figures.moved() - before, port.now().nanos() - begun);
            if (figures.moved() > before) {
                idleSlices = 0;
            } else if (figures.bytes() > bytesBefore) {
                // Only changed keys were copied. Slow progress on one large value is no reason to pause writes.
                idleSlices++;
            }
            step = figures.left() == 0 || idleSlices >= MOST_IDLE_SLICES ? Step.FINISHING : Step.COPYING;
        });
    }

    private void finish(Shard from, Shard to) {
        if (awaitsReplica(to)) {
            // Keep copying changed keys meanwhile, without pausing writes.
            step = Step.COPYING;
            trouble = "no replica of shard " + to.id() + " is keeping up with its primary " + to.primary().address() + ", so the keys stay on the source for now";
            retryAfter(PROBLEM_MILLIS);
            return;
        }
        long begun = port.now().nanos();
        List<Long> epochs = epochs(from, to);
        send(from, to, CopyStep.FINISH, limits(finishMillis), result -> {
            finishedNanos = begun + finishMillis * 1_000_000;
            if (MoveFigures.of(result.figures()).left() == 0) {
                finishedEpochs = epochs;
                copied = HistoryPoint.of(result.figures());
                step = Step.COMMITTING;
            } else {
                // Too many keys changed to copy them within the write pause. Writes resume, and the copy continues.
                step = Step.COPYING;
                idleSlices = 0;
                if (finishMillis == LONGEST_FINISH_MILLIS) {
                    failure = Optional.of(tooFast(from));
                }
                finishMillis = Math.min(LONGEST_FINISH_MILLIS, 2 * finishMillis);
            }
        });
    }

    private MigrationFailure tooFast(Shard from) {
        MoveProblem problem = MoveProblem.KEYS_CHANGE_TOO_FAST;
        return new MigrationFailure(
                problem,
                problem.say("keys in slots " + window().move().slots() + " of shard " + from.id() + " change too fast: the copy could not catch up even with writes paused for " + LONGEST_FINISH_MILLIS + " ms"));
    }

    private static MoveLimits limits(long millis) {
        return new MoveLimits(0, millis, 1, 0);
    }

    private void send(Shard from, Shard to, CopyStep what, MoveLimits limits, Consumer<MigrationPort.Result> then) {
        Order order = copyOrder(to, what, limits);
        order(from.primary(), from.id(), order, limits.maxMillis() + ORDER_MILLIS, result -> {
            if (result.done()) {
                MoveFigures figures = MoveFigures.of(result.figures());
                moved = figures.moved();
                bytes = figures.bytes();
                then.accept(result);
            } else {
                restart();
                if (failure.isPresent()) {
                    retryAfter(PROBLEM_MILLIS);
                }
            }
        });
    }

    private Order copyOrder(Shard to, CopyStep what, MoveLimits limits) {
        boolean confirmed = what == CopyStep.FINISH ? hasReplicaUp(to) : port.hasReplicaInTime(to.primary());
        return new SlotOrder.CopySlots(
                window().move().slots(), Endpoint.of(to.primary()), what, confirmed ? 1 : 0, limits);
    }

    /**
     * Returns whether the cutover has to wait for a replica of the target. A replica that has just started to replicate
     * could be promoted without the keys, after the source has deleted its own. Replicas that are down are awaited only
     * for a limited time.
     */
    private boolean awaitsReplica(Shard to) {
        if (to.replicas().isEmpty() || port.hasReplicaInTime(to.primary())) {
            budget.accompanied(to.id());
            return false;
        }
        long alone = budget.aloneNanos(to.id());
        return hasReplicaUp(to) || alone < REPLICA_BACK_MILLIS * 1_000_000;
    }

    private boolean hasReplicaUp(Shard shard) {
        return shard.replicas().stream().anyMatch(port::isUp);
    }

    /**
     * Proposes the handover while the source's writes are paused. If the record is not committed in time, the copy
     * restarts through another record. A pending handover may still be committed, so writes must not resume until the
     * log rules that out.
     */
    private void commit(Shard from, Shard to) {
        boolean late = port.now().nanos() - finishedNanos > COMMIT_MILLIS * 1_000_000;
        if (late || !finishedEpochs.equals(epochs(from, to)) || !serve(from, to)) {
            port.propose(new WindowCopying(operation(), window().number()));
        } else {
            WindowHandedOver handover = new WindowHandedOver(operation(), window().number(), moved, bytes);
            boolean withEnd = copied.isPresent() && port.isReadable(RecordType.WINDOW_SWITCHED);
            port.propose(withEnd ? new WindowSwitched(handover, copied.get()) : handover);
        }
    }

    private void discard(Shard from, Shard to) {
        switch (step) {
            case STOPPING -> {
                if (port.isChanging(from.id()) || !port.servesAsPrimary(from.primary())) {
                    // An agent that is still copying loses its connection to the target, and its right to set slot
                    // states.
                    step = Step.CLEARING;
                } else {
                    stop(from, to);
                }
            }
            case CLEARING -> {
                if (isLost(to)) {
                    step = Step.SETTLED;
                } else if (!port.isChanging(to.id())) {
                    // Keep the keys of slots that were moved to the target outside Slotkeeper, or are being moved
                    // there.
                    SlotSet copiedSlots = window().move()
                            .slots()
                            .minus(port.owned(to.primary()))
                            .minus(ManualMoves.towardsTarget(port, window().move()));
                    if (copiedSlots.isEmpty()) {
                        step = Step.SETTLED;
                        return;
                    }
                    purge(to, copiedSlots, source, Step.SETTLED);
                }
            }
            default -> {}
        }
    }

    /**
     * Stops the copy on the source. It counts as stopped even if the agent then reports a manual migration of the
     * slots.
     */
    private void stop(Shard from, Shard to) {
        Order order = copyOrder(to, CopyStep.STOP, limits(ORDER_MILLIS));
        order(from.primary(), from.id(), order, 2 * ORDER_MILLIS, result -> {
            if (result.done() || MoveProblem.of(result.text()).isPresent()) {
                step = Step.CLEARING;
            }
        });
    }
}
