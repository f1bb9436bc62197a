package io.slotkeeper.blackbox.check;

import io.slotkeeper.blackbox.history.Event.Injected;
import io.slotkeeper.blackbox.history.Event.Outcome;
import io.slotkeeper.blackbox.history.Event.Read;
import io.slotkeeper.blackbox.history.Event.StepTaken;
import io.slotkeeper.blackbox.history.Event.Write;
import io.slotkeeper.blackbox.history.History;
import io.slotkeeper.blackbox.plan.Names;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** No confirmed write is ever lost. Before the first fault, planned steps succeed and lose no acknowledged write. */
final class Durability {
    private Durability() {}

    static List<Violation> confirmedWrites(History history) {
        return history.all(Read.class)
                .flatMap(read -> lost(history, read, Set.of(Outcome.CONFIRMED), Violation.Kind.CONFIRMED_WRITE_LOST))
                .toList();
    }

    static List<Violation> plannedSteps(History history) {
        long firstFault = history.first(Injected.class);
        Set<Outcome> acknowledged = Set.of(Outcome.ACKNOWLEDGED, Outcome.CONFIRMED);
        Stream<Violation> losses = history.all(Read.class)
                .filter(read -> read.at() < firstFault)
                .flatMap(read -> lost(history, read, acknowledged, Violation.Kind.PLANNED_STEP));
        Stream<Violation> failures = history.all(StepTaken.class)
                .limit(1)
                .filter(step -> step.end() < firstFault && !step.succeeded())
                .map(step -> new Violation(
                        Violation.Kind.PLANNED_STEP,
                        step.at(),
                        Names.of(step.step()) + " failed without a fault: " + step.detail()));
        return Stream.concat(losses, failures).toList();
    }

    private static Stream<Violation> lost(History history, Read read, Set<Outcome> outcomes, Violation.Kind kind) {
        List<String> lost = history.all(Write.class)
                .filter(write -> outcomes.contains(write.outcome()))
                .flatMap(write -> write.keys().stream())
                .filter(read.missing()::contains)
                .toList();
        return lost.isEmpty()
                ? Stream.empty()
                : Stream.of(new Violation(
                        kind,
                        read.at(),
                        "%d keys are missing, from %s to %s"
                                .formatted(lost.size(), lost.get(0), lost.get(lost.size() - 1))));
    }
}
