package io.slotkeeper.blackbox.check;

import io.slotkeeper.blackbox.history.Event;
import io.slotkeeper.blackbox.history.Event.Client;
import io.slotkeeper.blackbox.history.Event.Injected;
import io.slotkeeper.blackbox.history.Event.Outcome;
import io.slotkeeper.blackbox.history.Event.Probe;
import io.slotkeeper.blackbox.history.Event.Read;
import io.slotkeeper.blackbox.history.Event.Ready;
import io.slotkeeper.blackbox.history.Event.Write;
import io.slotkeeper.blackbox.history.History;
import io.slotkeeper.blackbox.plan.Fault;
import io.slotkeeper.blackbox.plan.Layout;
import io.slotkeeper.blackbox.plan.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/** Builds the history of a group with confirmed writes. Periods are in milliseconds, and exclude their end. */
final class Script {
    private static final String TAG = Layout.MAIN_TAG;
    private static final long INTERVAL = 100;

    private final List<Event> events = new ArrayList<>();

    Script add(Event event) {
        events.add(event);
        return this;
    }

    Script accepts(String server, long from, long to) {
        return every(from, to, at -> new Probe(at, at + 1, TAG, server, true));
    }

    Script refuses(String server, long from, long to) {
        return every(from, to, at -> new Probe(at, at + 1, TAG, server, false));
    }

    /** Each write has the key {@code k} followed by its time. */
    Script writes(Outcome outcome, long from, long to) {
        return every(
                from, to, at -> new Write(at, at + 1, Client.SLOT_MAP, "map", TAG, List.of("k" + at), outcome, ""));
    }

    Script sentinelWrites(Outcome outcome, long from, long to) {
        return every(
                from,
                to,
                at -> new Write(at, at + 1, Client.SENTINEL, "sentinel", TAG, List.of("s" + at), outcome, ""));
    }

    Script ready(String coordinator, boolean ready, long from, long to) {
        return every(from, to, at -> new Ready(at, coordinator, ready));
    }

    Script inject(long at, Fault fault, Part part, String host, String... peers) {
        return add(new Injected(at, fault, part, host, List.of(peers)));
    }

    Script misses(long at, String... keys) {
        return add(new Read(at, Set.of(keys)));
    }

    Verdict verdict() {
        return Verdict.of(new History(true, List.of(TAG), events));
    }

    List<Violation.Kind> violations() {
        return verdict().violations().stream().map(Violation::kind).toList();
    }

    private Script every(long from, long to, LongFunction<Event> event) {
        LongStream.iterate(from, at -> at < to, at -> at + INTERVAL)
                .mapToObj(event)
                .forEach(events::add);
        return this;
    }
}
