package io.slotkeeper.blackbox.check;

import io.slotkeeper.blackbox.history.Event.Probe;
import io.slotkeeper.blackbox.history.History;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * At most one server accepts writes to a key.
 *
 * <p>A server counts as writable between two consecutive probes that it accepted within {@link #ROUND_TRIP_MILLIS}.
 * It is a violation if another server accepts a probe that was both sent and answered in such a period. A late reply
 * therefore proves nothing, and neither does a primary that loses its role and gets it back.
 */
public final class SingleWriter {
    /** Too short to move the role to another server and back without a refused or stalled probe. */
    private static final long ROUND_TRIP_MILLIS = 400;

    private SingleWriter() {}

    public static List<Violation> check(History history) {
        List<Violation> violations = new ArrayList<>();
        for (String tag : history.tags()) {
            Map<String, List<Probe>> byServer = history.all(Probe.class)
                    .filter(probe -> probe.tag().equals(tag))
                    .collect(Collectors.groupingBy(Probe::server, TreeMap::new, Collectors.toList()));
            byServer.forEach((server, probes) -> {
                List<Span> writable = writable(probes);
                byServer.forEach((other, others) -> {
                    if (!other.equals(server)) {
                        overlap(server, writable, others).ifPresent(violations::add);
                    }
                });
            });
        }
        // Each of two writable servers reports the other.
        Set<Set<String>> reported = new HashSet<>();
        return violations.stream()
                .sorted(Comparator.comparingLong(Violation::millis).reversed())
                .filter(it -> reported.add(it.hosts()))
                .toList();
    }

    private static List<Span> writable(List<Probe> probes) {
        return Span.runs(probes, Probe::accepted, (a, b) -> b.end() - a.at() < ROUND_TRIP_MILLIS).stream()
                .map(run -> new Span(run.get(0).end(), run.get(run.size() - 1).at()))
                .toList();
    }

    private static Optional<Violation> overlap(String server, List<Span> writable, List<Probe> others) {
        List<Probe> inside = others.stream()
                .filter(probe ->
                        probe.accepted() && writable.stream().anyMatch(it -> it.contains(probe.at(), probe.end())))
                .toList();
        if (inside.isEmpty()) {
            return Optional.empty();
        }
        Probe first = inside.get(0);
        long millis = inside.get(inside.size() - 1).end() - first.end();
        String text = "%s accepted %d writes in %d ms while %s was writable"
                .formatted(first.server(), inside.size(), millis, server);
        return Optional.of(
                new Violation(Violation.Kind.SPLIT_BRAIN, first.at(), Set.of(server, first.server()), millis, text));
    }
}
