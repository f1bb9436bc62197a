package io.slotkeeper.blackbox.history;

import io.slotkeeper.blackbox.history.Event.Note;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Collects the events of one round, and owns its clock. Thread-safe. */
public final class Recorder {
    private final long origin = System.nanoTime();
    private final List<Event> events = new ArrayList<>();
    private final boolean confirming;
    private final List<String> tags;

    public Recorder(boolean confirming, List<String> tags) {
        this.confirming = confirming;
        this.tags = tags;
        note("the round starts at " + Instant.now());
    }

    public long now() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - origin);
    }

    public synchronized void add(Event event) {
        events.add(event);
    }

    public void note(String text) {
        add(new Note(now(), text));
    }

    public synchronized History history() {
        return new History(confirming, tags, events);
    }
}
