package io.slotkeeper.blackbox.check;

import io.slotkeeper.blackbox.history.Event;
import io.slotkeeper.blackbox.history.Event.Client;
import io.slotkeeper.blackbox.history.Event.Outcome;
import io.slotkeeper.blackbox.history.Event.Ready;
import io.slotkeeper.blackbox.history.Event.Write;
import io.slotkeeper.blackbox.history.History;
import io.slotkeeper.blackbox.plan.Layout;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * What the coordinators tell clients agrees with what clients experience, within {@link #GRACE_MILLIS}.
 *
 * <p>During a fault, a coordinator may be not ready although clients are served, because it may be unable to know.
 * After healing it may not, which {@link Availability#afterHealing} checks.
 */
public final class Readiness {
    /** Longer than the slowest documented detection: a leader that reaches no agents steps down after 6 s. */
    public static final long GRACE_MILLIS = 8_000;

    /** Samples or writes that are further apart say nothing about the time between them. */
    private static final long CONTINUOUS_MILLIS = 2_000;

    private Readiness() {}

    /** No coordinator stays ready while a tag is not served. */
    static List<Violation> readyMeansServing(History history) {
        List<Span> outages = history.tags().stream()
                .flatMap(tag -> Span.gaps(history.served(tag).mapToLong(Write::end), history.end()).stream())
                .filter(gap -> gap.length() > GRACE_MILLIS)
                .toList();
        List<Violation> violations = new ArrayList<>();
        history.all(Ready.class)
                .collect(Collectors.groupingBy(Ready::coordinator, TreeMap::new, Collectors.toList()))
                .forEach((coordinator, samples) -> overlap(outages, continuous(samples, Ready::ready))
                        .ifPresent(span -> violations.add(new Violation(
                                Violation.Kind.READY_BUT_NOT_SERVING,
                                span.from(),
                                "%s was ready for %d ms in which no write was %s"
                                        .formatted(
                                                coordinator,
                                                span.length(),
                                                history.confirming() ? "confirmed" : "acknowledged")))));
        return violations;
    }

    /** No Sentinel client keeps failing while a client with the slot map is served. */
    static List<Violation> sentinelClientsFollow(History history) {
        List<Span> serving = continuous(history.served(Layout.MAIN_TAG).toList(), write -> true);
        List<Violation> violations = new ArrayList<>();
        history.all(Write.class)
                .filter(write -> write.client() == Client.SENTINEL)
                .collect(Collectors.groupingBy(Write::name, TreeMap::new, Collectors.toList()))
                .forEach((name, writes) -> {
                    LongStream successes = writes.stream()
                            .filter(write -> write.outcome() != Outcome.UNKNOWN)
                            .mapToLong(Write::end);
                    overlap(Span.gaps(successes, history.end()), serving)
                            .ifPresent(span -> violations.add(new Violation(
                                    Violation.Kind.SENTINEL_CLIENT_STRANDED,
                                    span.from(),
                                    "%s could not write for %d ms in which the group served"
                                            .formatted(name, span.length()))));
                });
        return violations;
    }

    private static <T extends Event> List<Span> continuous(List<T> events, Predicate<T> good) {
        return Span.runs(events, good, (a, b) -> b.at() - a.at() < CONTINUOUS_MILLIS).stream()
                .map(run -> new Span(run.get(0).at(), run.get(run.size() - 1).at()))
                .toList();
    }

    private static Optional<Span> overlap(List<Span> these, List<Span> those) {
        return these.stream()
                .flatMap(span -> those.stream().map(span::intersect))
                .filter(span -> span.length() > GRACE_MILLIS)
                .findFirst();
    }
}
