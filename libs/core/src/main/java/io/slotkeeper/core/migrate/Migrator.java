package io.slotkeeper.core.migrate;

import io.slotkeeper.core.context.MovesUnderWay;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.MoveWindow;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.options.MigrationOptions;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.record.WindowTurned;
import io.slotkeeper.core.record.WindowsClosed;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Drives the current operation: opens slot batches, runs and closes them, and ends the operation. It needs only the
 * journal, so a new leader can resume at any point.
 *
 * <pre>
 * operation  open batches                                  pending slots
 * running    continue                                      get batches, as the limits allow
 * paused     continue; if the operation has a problem or   stay pending
 *            a throttle, they roll back where possible
 * aborting   roll back where possible, else continue       are dropped
 * </pre>
 *
 * <p>Not thread-safe: each control loop has its own instance.
 */
public final class Migrator implements MovesUnderWay {
    private final MigrationPort port;
    private final MigrationOptions options;
    private final Lifecycle lifecycle;
    private final Map<Integer, MigrationEngine> runs = new TreeMap<>();
    /** The engines of ended batches that still have a pending command. */
    private final List<MigrationEngine> ending = new ArrayList<>();

    private Budget budget;
    private Pace pace;
    private Scout scout;
    private WindowOpener opener;
    private AtomicTrials trials;
    private long current;
    private boolean attending;
    private boolean again;

    public Migrator(MigrationPort port, MigrationOptions options) {
        this.port = port;
        this.options = options;
        this.lifecycle = new Lifecycle(port);
        forget();
    }

    /** Drops all soft state. Another leader may have advanced the operation, so only the journal is reliable. */
    private void forget() {
        runs.clear();
        ending.clear();
        budget = new Budget(port, options);
        pace = new Pace();
        scout = new Scout(port, options, pace);
        opener = new WindowOpener(port, options, scout, lifecycle);
        trials = new AtomicTrials(port, options);
        current = 0;
    }

    /**
     * Advances the current operation. Call it on each tick, after a record is applied and after a command completes.
     */
    public void attend() {
        if (attending) {
            // Reentrant call: a command that cannot be sent completes before the sending method returns.
            again = true;
            return;
        }
        attending = true;
        try {
            again = false;
            goOn();
        } finally {
            attending = false;
        }
        if (again) {
            port.wakeUp(1);
        }
    }

    private void goOn() {
        Optional<Operation> live = port.state().operations().current();
        if (live.isEmpty()) {
            runs.clear();
            current = 0;
            port.state().operations().nextQueued().ifPresent(lifecycle::begin);
            return;
        }
        Operation operation = live.get();
        boolean inherited = operation.id() != current;
        if (inherited) {
            forget();
            current = operation.id();
        }
        budget.tune(operation);
        followJournal(operation, inherited);
        runs.values().forEach(run -> run.advance(mayMove(operation, run)));
        reportProblem(operation);
        closeSettled(operation);
        switch (operation.state()) {
            case RUNNING -> {
                if (!operation.journal().isUpToDate(port.state().map())) {
                    lifecycle.planAnew(operation);
                    return;
                }
                if (lifecycle.abortIfJoinFailed(operation)) {
                    return;
                }
                opener.openMore(operation);
                lifecycle.endWhenFinished(operation, OperationState.DONE, "OPERATION_DONE");
            }
            case ABORTING -> {
                opener.rest();
                takeBackUntouched(operation);
                lifecycle.endWhenFinished(operation, OperationState.ABORTED, "OPERATION_ABORTED");
            }
            case PAUSED -> {
                opener.rest();
                if (budget.isThrottled() || hasProblem(operation)) {
                    // Otherwise the batches could run for minutes, or wait for days while their copied keys go stale.
                    takeBackUntouched(operation);
                }
            }
            case QUEUED, DONE, ABORTED -> {}
        }
    }

    private void followJournal(Operation operation, boolean inherited) {
        List<MigrationEngine> ended = runs.values().stream()
                .filter(run -> operation
                        .journal()
                        .window(run.window().number())
                        .filter(window -> run.handles(window.state()))
                        .isEmpty())
                .toList();
        for (MigrationEngine run : ended) {
            runs.remove(run.window().number());
            budget.leave(run.window().number());
            ending.add(run);
        }
        ending.removeIf(run -> !run.hasPendingCommand());
        for (MoveWindow window : operation.journal().windows()) {
            if (runs.containsKey(window.number())
                    || !isStillOrdered(window.move().slots())) {
                MigrationEngine run =
                        runs.computeIfAbsent(window.number(), n -> newEngine(operation, window, inherited));
                runs.put(window.number(), run.follow(window));
            }
        }
    }

    /**
     * Returns whether an ended batch with some of these slots still has a pending command. A restarted copy gets a new
     * batch number, and a command for the old batch could delete the new batch's keys.
     */
    private boolean isStillOrdered(SlotSet slots) {
        return ending.stream().anyMatch(run -> run.window().move().slots().intersects(slots));
    }

    private MigrationEngine newEngine(Operation operation, MoveWindow window, boolean inherited) {
        return switch (window.state()) {
            case ATOMIC -> new AtomicRun(port, budget, pace, trials, operation.id(), window);
            case COPYING, DISCARDING -> new CopyRun(port, budget, pace, operation.id(), window);
            case SWITCHED -> new CutoverRun(port, budget, pace, operation.id(), window);
            case OPEN, HANDED_OVER, TAKING_BACK ->
                new MigrateRun(
                        port,
                        budget,
                        pace,
                        trials,
                        operation.id(),
                        window,
                        bigKeyBytes(operation, window, inherited),
                        scout.bytesOf(window.move()),
                        inherited);
        };
    }

    /**
     * Returns whether the engine may move keys. An abort stops a copy at once, but has to complete a key-by-key
     * migration.
     */
    private static boolean mayMove(Operation operation, MigrationEngine run) {
        return switch (operation.state()) {
            case PAUSED -> !hasProblem(operation);
            case ABORTING -> run.finishesOnAbort();
            case QUEUED, RUNNING, DONE, ABORTED -> true;
        };
    }

    private static boolean hasProblem(Operation operation) {
        return MoveProblem.isProblem(operation.status().code());
    }

    private void reportProblem(Operation operation) {
        boolean goesOn = operation.state() == OperationState.RUNNING
                || (operation.state() == OperationState.PAUSED && !hasProblem(operation));
        if (!goesOn) {
            // Discard these failures: they may be resolved by the time the operation resumes.
            runs.values().forEach(MigrationEngine::takeFailure);
            return;
        }
        for (MigrationEngine run : runs.values()) {
            Optional<MigrationFailure> failure = run.takeFailure();
            if (failure.isPresent()) {
                MoveProblem problem = failure.get().problem();
                lifecycle.change(
                        operation,
                        OperationState.PAUSED,
                        problem.name(),
                        problem.sentence(
                                failure.get().text() + " (" + way(run.window().move()) + ")"));
                return;
            }
        }
    }

    private String way(SlotMove move) {
        return "while migrating from " + address(move.from()) + " to " + address(move.to());
    }

    private String address(String shard) {
        return port.state().map().shard(shard).orElseThrow().primary().address();
    }

    private void closeSettled(Operation operation) {
        List<Integer> settled = runs.values().stream()
                .filter(MigrationEngine::isSettled)
                .map(run -> run.window().number())
                .filter(number -> !port.isProposing(operation.id(), number))
                .toList();
        if (!settled.isEmpty()) {
            port.propose(new WindowsClosed(operation.id(), settled));
        }
    }

    private void takeBackUntouched(Operation operation) {
        runs.values().stream()
                .filter(MigrationEngine::isUntouched)
                .forEach(run -> port.propose(
                        new WindowTurned(operation.id(), run.window().number(), true)));
    }

    /**
     * Returns the big-key threshold if the batch may hold big keys, else 0. That is unknown for a batch that a previous
     * leader opened.
     */
    private long bigKeyBytes(Operation operation, MoveWindow window, boolean inherited) {
        boolean big = inherited || window.move().slots().intersects(scout.bigSlots());
        return big ? operation.settings().bigKeyBytes() : 0;
    }

    @Override
    public SlotSet unmarkedSlots() {
        SlotSet slots = SlotSet.empty();
        for (MigrationEngine run : runs.values()) {
            slots = run.isUnmarked() ? slots.union(run.window().move().slots()) : slots;
        }
        return slots;
    }

    @Override
    public boolean isHandingOver(String shard) {
        return runs.values().stream()
                .filter(MigrationEngine::isHandingOver)
                .map(run -> run.window().move())
                .anyMatch(move -> move.from().equals(shard) || move.to().equals(shard));
    }

    /** Returns the number of keys that this leader has seen migrate in batches that are still open. */
    public long movedInOpenWindows() {
        return runs.values().stream()
                .filter(run -> run.window().isOpen())
                .mapToLong(MigrationEngine::moved)
                .sum();
    }

    /** Returns the memory use in bytes of the keys that {@link #movedInOpenWindows()} counts. */
    public long bytesInOpenWindows() {
        return runs.values().stream()
                .filter(run -> run.window().isOpen())
                .mapToLong(MigrationEngine::bytes)
                .sum();
    }

    /** Returns what the current operation is waiting for, as one clause; empty if nothing blocks it. */
    public Optional<String> trouble() {
        return Stream.concat(
                        runs.values().stream().map(MigrationEngine::trouble),
                        Stream.of(scout.trouble(), opener.trouble()))
                .filter(text -> !text.isEmpty())
                .findFirst()
                .or(() -> port.state().operations().current().flatMap(this::movedByOthers));
    }

    private Optional<String> movedByOthers(Operation operation) {
        return operation.journal().waiting().stream()
                .filter(move -> port.state()
                        .map()
                        .shard(move.from())
                        .filter(from -> port.servesAsPrimary(from.primary())
                                && !port.owned(from.primary()).containsAll(move.slots()))
                        .isPresent())
                .findFirst()
                .map(move -> "shard " + move.from() + " no longer owns all of slots " + move.slots() + ": some were moved outside Slotkeeper");
    }
}
