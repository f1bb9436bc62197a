package io.slotkeeper.core.detect;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Whether another coordinator had better lead. A leader that reaches its followers keeps its term, also when its way to the agents is broken; it
 * would then see every host as silent, and fail nothing over. So one that hears less than half of the agents gives way to one that has heard most of
 * them in {@link #ROUNDS} rounds in a row. Belongs to one coordinator.
 */
public final class Earshot {
    /** Agents find a coordinator within a second, and one that was not run has caught up by then. */
    static final int ROUNDS = 5;

    private final Map<String, Integer> better = new HashMap<>();

    /** Whether a leader that hears so many of all agents is to ask the others. */
    public static boolean isPoor(int heard, int agents) {
        return 2 * heard < agents;
    }

    /**
     * Takes in one round, of about a second.
     *
     * @param others how many agents each other coordinator hears; empty for a round in which nobody was asked
     * @return who is to lead from now on
     */
    public Optional<String> round(Map<String, Integer> others, int agents) {
        better.keySet().retainAll(others.keySet());
        others.forEach((id, heard) ->
                better.compute(id, (same, rounds) -> 2 * heard <= agents ? 0 : rounds == null ? 1 : rounds + 1));
        Optional<String> heir = others.entrySet().stream()
                .filter(other -> better.get(other.getKey()) >= ROUNDS)
                .max(Map.Entry.<String, Integer>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                .map(Map.Entry::getKey);
        heir.ifPresent(id -> better.clear());
        return heir;
    }
}
