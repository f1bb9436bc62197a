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
 * coordinator that has received them from more than half for {@link #ROUNDS} consecutive rounds.
 *
 * <p>A leader whose message connections to the other coordinators are down can keep its term too, but cannot confirm it,
 * and so grants no leases. It steps down after as many rounds. An instance belongs to one coordinator.
 */
public final class LeaderConnectivityCheck {
    /**
     * Long enough for agents to find a coordinator, which takes up to a second, and for a stalled coordinator to catch
     * up.
     */
    static final int ROUNDS = 5;

    private final Map<String, Integer> goodRounds = new HashMap<>();

    private int roundsWithoutQuorum;

    /** Returns whether a leader that receives heartbeats from this many agents should make way for a better one. */
    public static boolean isPoor(int connectedAgents, int agents) {
        return 2 * connectedAgents < agents;
    }

    /**
     * Processes one round. Rounds are about a second apart.
     *
     * @param others the number of agents from which each other coordinator receives heartbeats; empty on a follower,
     *     and unless the leader's connectivity {@linkplain #isPoor is poor}
     * @return the coordinator to transfer the leadership to, if any
     */
    public Optional<String> onRound(Map<String, Integer> others, int agents) {
        goodRounds.keySet().retainAll(others.keySet());
        others.forEach((id, connectedAgents) -> goodRounds.compute(
                id, (same, rounds) -> 2 * connectedAgents <= agents ? 0 : rounds == null ? 1 : rounds + 1));
        Optional<String> successor = others.entrySet().stream()
                .filter(other -> goodRounds.get(other.getKey()) >= ROUNDS)
                .max(Map.Entry.<String, Integer>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                .map(Map.Entry::getKey);
        successor.ifPresent(id -> goodRounds.clear());
        return successor;
    }

    /**
     * Processes the number of replies in one round.
     *
     * @param queried how many other coordinators the leader has queried; 0 on a follower
     * @return whether to transfer the leadership to any follower
     */
    public boolean onReplies(int replies, int queried) {
        boolean quorum = 2 * (1 + replies) > 1 + queried;
        roundsWithoutQuorum = quorum ? 0 : roundsWithoutQuorum + 1;
        return !quorum && roundsWithoutQuorum % ROUNDS == 0;
    }
}
