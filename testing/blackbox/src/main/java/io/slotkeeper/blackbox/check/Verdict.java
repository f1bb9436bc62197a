package io.slotkeeper.blackbox.check;

import io.slotkeeper.blackbox.history.History;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The judgment of one history.
 *
 * @param violations those that no known exception covers
 * @param exceptions the known exceptions that covered the others
 */
public record Verdict(List<Violation> violations, Set<KnownException> exceptions) {
    private static final List<Function<History, List<Violation>>> CHECKERS = List.of(
            SingleWriter::check,
            Durability::confirmedWrites,
            Durability::plannedSteps,
            Readiness::readyMeansServing,
            Readiness::sentinelClientsFollow,
            Availability::duringFaults,
            Availability::afterHealing);

    public static Verdict of(History history) {
        List<Violation> violations = new ArrayList<>();
        Set<KnownException> exceptions = EnumSet.noneOf(KnownException.class);
        CHECKERS.stream()
                .flatMap(checker -> checker.apply(history).stream())
                .forEach(violation -> Stream.of(KnownException.values())
                        .filter(exception -> exception.excuses(violation, history))
                        .findFirst()
                        .ifPresentOrElse(exceptions::add, () -> violations.add(violation)));
        return new Verdict(violations, exceptions);
    }
}
