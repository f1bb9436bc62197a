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
public final class Ambush {
    private final Map<Cue, Deque<Consumer<FakeAgent>>> waiting = new EnumMap<>(Cue.class);

    /** The events that can trigger a fault. */
    public enum Cue {
        /** An agent grants a peer lease, during which it refuses promotions. */
        PROMISE,
        /** A command has paused the writes of a node. */
        PAUSE,
        /** A command has promoted a node. */
        PROMOTION
    }

    /** Registers a fault that hits the next agent where the event occurs. */
    public void lay(Cue cue, Consumer<FakeAgent> strike) {
        waiting.computeIfAbsent(cue, c -> new ArrayDeque<>()).add(strike);
    }

    public boolean isLaid() {
        return waiting.values().stream().anyMatch(strikes -> !strikes.isEmpty());
    }

    /** Runs the oldest fault that waits for this event, if there is one. */
    void happened(Cue cue, FakeAgent agent) {
        Deque<Consumer<FakeAgent>> strikes = waiting.get(cue);
        if (strikes != null && !strikes.isEmpty()) {
            strikes.remove().accept(agent);
        }
    }
}
