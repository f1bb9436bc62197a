package io.slotkeeper.simulation.cluster;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Holds faults that wait for an event and then hit the agent where the event occurred. Many bugs show only when two
 * events are milliseconds apart, and random timing alone would need very many runs to find them.
 */
public final class FaultTriggers {
    private final Map<Event, Deque<Consumer<FakeAgent>>> pending = new EnumMap<>(Event.class);

    /** The events that can trigger a fault. */
    public enum Event {
        /** An agent grants a peer lease, during which it refuses promotions. */
        PROMISE,
        /** A command has paused the writes of a node. */
        PAUSE,
        /** A command has promoted a node. */
        PROMOTION
    }

    /** Registers a fault that hits the next agent where the event occurs. */
    public void register(Event event, Consumer<FakeAgent> fault) {
        pending.computeIfAbsent(event, c -> new ArrayDeque<>()).add(fault);
    }

    public boolean hasPending() {
        return pending.values().stream().anyMatch(faults -> !faults.isEmpty());
    }

    /** Runs the oldest fault that waits for this event, if there is one. */
    void fire(Event event, FakeAgent agent) {
        Deque<Consumer<FakeAgent>> faults = pending.get(event);
        if (faults != null && !faults.isEmpty()) {
            faults.remove().accept(agent);
        }
    }
}
