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
 * Carries the current operation forward: opens windows, runs them, closes them, and ends the operation. Works from the
 * journal alone, so any leader can go on at any moment.
 *
 * <pre>
 * operation   windows that are open                        slots that wait
 * running     go on                                        get windows, as the budgets allow
 * paused      go on, unless there is a problem or a        stay
 *             throttle: then untouched ones are taken back
 * aborting    untouched or copied: are taken back; others  none is left
 *             go on
 * </pre>
 *
 * <p>Not thread-safe: belongs to one control loop.
 */
public final class Migrator implements MovesUnderWay {
    private final MigrationPort port;
    private final MigrationOptions options;
    private final Lifecycle lifecycle;
    private final Map<Integer, MigrationEngine> runs = new TreeMap<>();
    /** Runs of windows that are no more, while an order of theirs is under way. */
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

    /** Of an operation that another one went on with only the journal counts. */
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

    /** Time has passed, a record was applied, or an order has ended. */
    public void attend() {
        if (attending) {
            // An order that cannot even be sent ends before its sender returns.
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
                    // They could go on for minutes, or wait for days with copies that grow old.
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

    /** A copy that begins again takes another number. What was ordered for the first one could delete the second. */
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

    /** A copy that is to be aborted stops at once; keys that were moved one by one must all go on. */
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
            // What is met now need not be there any more when the operation goes on.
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
        return "on the way from " + address(move.from()) + " to " + address(move.to());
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

    /** A window that another leader opened may hold big keys; those of this leader are known. */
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

    /** Keys and bytes of windows that are not finished, as far as this leader has seen them move. */
    public long movedInOpenWindows() {
        return runs.values().stream()
                .filter(run -> run.window().isOpen())
                .mapToLong(MigrationEngine::moved)
                .sum();
    }

    /** As {@link #movedInOpenWindows()}, in bytes of memory. */
    public long bytesInOpenWindows() {
        return runs.values().stream()
                .filter(run -> run.window().isOpen())
                .mapToLong(MigrationEngine::bytes)
                .sum();
    }

    /** What keeps the current operation from going on, one clause; empty when nothing does. */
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
                .map(move -> "shard " + move.from() + " does not own all of slots " + move.slots()
                        + " any more: somebody has moved some by other means");
    }
}
