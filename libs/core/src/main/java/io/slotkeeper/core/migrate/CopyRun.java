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
 * Copies the keys of a window while the source goes on serving them, until the target has all of them and the log can give it the slots
 * in one moment. From then on a {@link CutoverRun} carries the window.
 *
 * <pre>
 * state in the journal   steps                                                      ends with the record
 * COPYING                an earlier copy stopped at the source and deleted on the   WINDOW_SWITCHED, while the source's
 *                        target, IMPORTING on the target, keys copied until few     writes wait
 *                        are left, writes paused and the rest copied
 * DISCARDING             the copy stopped at the source, deleted on the target      WINDOWS_CLOSED
 * </pre>
 *
 * <p>When the source turns out to own some of the slots no more the window is taken back (WINDOW_TURNED). Any other failure costs a
 * new beginning.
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
        /** The end of DISCARDING, which follows CLEARING. */
        SETTLED
    }

    /** How long the source's writes may wait for the rest of the keys; twice as long after every time that was not enough. */
    private static final long FINISH_MILLIS = 500;
    /** Enough for a big key that changes all the time. */
    private static final long LONGEST_FINISH_MILLIS = 8_000;

    /** Then for the record; long before the source's pause is over. */
    private static final long COMMIT_MILLIS = 1000;

    /** As long as nothing but changed keys is copied, these may be too many: only writes that wait let it end then. */
    private static final int MOST_IDLE_SLICES = 20;

    /** A replica that is restarted is back by then. */
    private static final long REPLICA_BACK_MILLIS = 10_000;

    private int idleSlices;
    private long finishMillis = FINISH_MILLIS;
    private long finishedNanos;
    /** Epochs of both shards when the writes began to wait that let the copy end: an election since then may have let them go on. */
    private List<Long> finishedEpochs = List.of();
    /** Where the target's history was when it had all keys. */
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
            // What the source still does for the copy ends first.
            return this;
        }
        CutoverRun cutover = new CutoverRun(port, budget, pace, operation(), now);
        cutover.copied(finishedEpochs, copied);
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

    /** No client is sent to the target before the window is handed over. */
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
                throw new IllegalStateException("no copy: " + window());
        }
    }

    private void copy(Shard from, Shard to, boolean mayMove) {
        if (step == Step.COMMITTING) {
            // Even if nobody answers: the source's writes wait until the log has decided.
            commit(from, to);
            return;
        }
        // Marks that name a former source go first: that one may not give its claim up while they stand.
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

    /** A switch may be repeated until its window is closed, and would end the pause that this window needs of its source. */
    private boolean isTakingOver(Shard from) {
        boolean taking = switchedMoves().anyMatch(other -> other.to().equals(from.id()));
        if (taking) {
            retrySoon("shard " + from.id() + " takes other slots over first");
        }
        return taking;
    }

    private boolean importsFromAnother(Shard to) {
        return port.openSlots(to.primary()).stream()
                .anyMatch(open -> !open.peer().equals(source)
                        && open.slots().intersects(window().move().slots()));
    }

    /** As late as does not hold the move up: a node names each marked slot whenever it is asked for its view, or saves it. */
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
                // One large value alone is no reason to have writes wait.
                idleSlices++;
            }
            step = figures.left() == 0 || idleSlices >= MOST_IDLE_SLICES ? Step.FINISHING : Step.COPYING;
        });
    }

    private void finish(Shard from, Shard to) {
        if (awaitsReplica(to)) {
            // The copy follows what changes meanwhile; nobody's writes wait.
            step = Step.COPYING;
            trouble = "no replica of shard " + to.id() + " keeps up with "
                    + to.primary().address() + ", so the keys are safer where they are";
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
                // Too many changes for the time that writes may wait: they go on, and so does the copy.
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
                problem.say("keys in slots " + window().move().slots() + " of shard " + from.id()
                        + " change faster than they are copied, even while writes wait for " + LONGEST_FINISH_MILLIS
                        + " ms"));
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
     * A replica that has just begun to follow may be promoted without the keys, and the source has deleted its own by then. One that is
     * down may be back soon; for good it is no reason to wait.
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
     * The source's writes wait. If the record does not come soon everything begins again, through the log: nobody knows whether a
     * record that did not come will, and writes must not go on before it cannot.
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
                    // Whoever copies still loses its connection to the target, and its right to mark anything.
                    step = Step.CLEARING;
                } else {
                    stop(from, to);
                }
            }
            case CLEARING -> {
                if (isLost(to)) {
                    step = Step.SETTLED;
                } else if (!port.isChanging(to.id())) {
                    // What somebody has given to the target by other means, or is about to, is no copy.
                    SlotSet copied = window().move()
                            .slots()
                            .minus(port.owned(to.primary()))
                            .minus(ManualMoves.towardsTarget(port, window().move()));
                    if (copied.isEmpty()) {
                        step = Step.SETTLED;
                        return;
                    }
                    purge(to, copied, source, Step.SETTLED);
                }
            }
            default -> {}
        }
    }

    /** The copying has stopped even if the agent then finds that somebody moves the slots by hand. */
    private void stop(Shard from, Shard to) {
        Order order = copyOrder(to, CopyStep.STOP, limits(ORDER_MILLIS));
        order(from.primary(), from.id(), order, 2 * ORDER_MILLIS, result -> {
            if (result.done() || MoveProblem.of(result.text()).isPresent()) {
                step = Step.CLEARING;
            }
        });
    }
}
