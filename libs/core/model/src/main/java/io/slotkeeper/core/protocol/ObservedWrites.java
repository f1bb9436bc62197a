package io.slotkeeper.core.protocol;

import java.util.Map;
import java.util.Optional;

/**
 * What an agent reads from the primary that it probes for another agent, with its own credentials. A server that answers a probe may
 * still reject writes, for example because its own agent has fenced it and cannot report that.
 *
 * @param fenced whether the primary is fenced
 * @param paused whether an expired lease timer has paused its writes
 * @param responsiveReplicas the number of its replicas whose acknowledgments arrive
 */
public record ObservedWrites(boolean fenced, boolean paused, int responsiveReplicas) {
    private static final String FENCED = "fenced";
    private static final String PAUSED = "paused";
    private static final String REPLICAS = "responsive-replicas";

    /** Returns the values as stats for the reply to {@link AgentCommand.ProbeNode}. */
    public Map<String, Long> toStats() {
        return Map.of(FENCED, fenced ? 1L : 0L, PAUSED, paused ? 1L : 0L, REPLICAS, (long) responsiveReplicas);
    }

    /** Reads the values from a reply; empty if the agent could not read them. */
    public static Optional<ObservedWrites> fromStats(Map<String, Long> stats) {
        return stats.containsKey(FENCED) && stats.containsKey(REPLICAS)
                ? Optional.of(new ObservedWrites(
                        stats.get(FENCED) != 0,
                        stats.getOrDefault(PAUSED, 0L) != 0,
                        stats.get(REPLICAS).intValue()))
                : Optional.empty();
    }
}
