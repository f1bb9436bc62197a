package io.slotkeeper.core.detect;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Decides whether a leader with poor connectivity to the agents should transfer the leadership. A Raft leader keeps its
 * term as long as it reaches its followers, even if it cannot reach the agents. It would then see all hosts as silent
 * and perform no failovers.
 *
 * <p>A leader that receives heartbeats from fewer than half of the agents therefore steps down in favour of a
 * coordinator that has received them from more than half for {@link #ROUNDS} consecutive rounds. An instance belongs to
 * one coordinator.
 */
public final class Earshot {
    /**
     * Long enough for agents to find a coordinator, which takes up to a second, and for a stalled coordinator to catch
     * up.
     */
    static final int ROUNDS = 5;

    private final Map<String, Integer> better = new HashMap<>();

    /** Returns whether a leader that receives heartbeats from this many agents should query the other coordinators. */
    public static boolean isPoor(int heard, int agents) {
        return 2 * heard < agents;
    }

    /**
     * Processes one round. Rounds are about a second apart.
     *
     * @param others the number of agents from which each other coordinator receives heartbeats; empty if no coordinator
     *     was queried in this round
     * @return the coordinator to transfer the leadership to, if any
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
