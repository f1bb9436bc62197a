package io.slotkeeper.simulation.cluster;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Faults that wait for something to happen, and then strike whom it happened to. Much goes wrong only when one thing follows
 * the other within milliseconds: chance alone would need very many clusters for it.
 */
public final class Ambush {
    private final Map<Cue, Deque<Consumer<FakeAgent>>> waiting = new EnumMap<>(Cue.class);

    /** What is waited for. */
    public enum Cue {
        /** An agent promises to refuse promotions. */
        PROMISE,
        /** A node's writes were paused by order. */
        PAUSE,
        /** A node has been promoted by order. */
        PROMOTION
    }

    /** The next one that it happens to is struck. */
    public void lay(Cue cue, Consumer<FakeAgent> strike) {
        waiting.computeIfAbsent(cue, c -> new ArrayDeque<>()).add(strike);
    }

    public boolean isLaid() {
        return waiting.values().stream().anyMatch(strikes -> !strikes.isEmpty());
    }

    /** It happens to somebody. */
    void happened(Cue cue, FakeAgent agent) {
        Deque<Consumer<FakeAgent>> strikes = waiting.get(cue);
        if (strikes != null && !strikes.isEmpty()) {
            strikes.remove().accept(agent);
        }
    }
}
