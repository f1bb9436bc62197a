package io.slotkeeper.blackbox;

import io.slotkeeper.blackbox.plan.Layout;
import io.slotkeeper.blackbox.plan.Round;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Hands out rounds so that installations are reused, because starting one costs as much as a round. Thread-safe. */
final class Schedule {
    private final Map<Layout, Deque<Round>> pending = new LinkedHashMap<>();
    private final List<Layout> running = new ArrayList<>();

    Schedule(List<Round> rounds) {
        rounds.forEach(round -> pending.computeIfAbsent(round.layout(), layout -> new ArrayDeque<>())
                .add(round));
    }

    /** The first round of a new installation, which gets the layout with the most rounds per installation. */
    synchronized Optional<Round> open() {
        Optional<Round> round = pending.keySet().stream()
                .max(Comparator.comparingDouble(
                        layout -> pending.get(layout).size() / (1.0 + Collections.frequency(running, layout))))
                .flatMap(this::next);
        round.ifPresent(it -> running.add(it.layout()));
        return round;
    }

    synchronized Optional<Round> next(Layout layout) {
        return Optional.ofNullable(pending.get(layout).poll());
    }

    synchronized void close(Layout layout) {
        running.remove(layout);
    }
}
