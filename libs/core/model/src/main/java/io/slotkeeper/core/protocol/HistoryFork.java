package io.slotkeeper.core.protocol;

import java.util.Map;
import java.util.Optional;

/**
 * The point at which a node switched to a new replication id. A server remembers only its latest switch.
 *
 * @param previous the last position under the previous replication id that the data contains
 * @param next the current replication id, in the form that {@link ReplicationPosition} uses
 */
public record HistoryFork(ReplicationPosition previous, long next) {
    private static final String FORMER = "forkedFrom";
    private static final String OFFSET = "forkedAt";
    private static final String NEXT = "forkedTo";

    /**
     * Creates the fork from the values in {@code INFO replication}; empty if the server has no previous replication id.
     */
    public static Optional<HistoryFork> of(String replicationId, ResumePoint before) {
        return before.replicationId().isEmpty()
                ? Optional.empty()
                : Optional.of(new HistoryFork(
                        ReplicationPosition.of(before.replicationId(), before.offset() - 1),
                        ReplicationPosition.of(replicationId, 0).idPrefix()));
    }

    /** Reads the output of {@link #toMap}; empty for agents of earlier releases, which do not send it. */
    public static Optional<HistoryFork> of(Map<String, Long> stats) {
        return stats.containsKey(FORMER) && stats.containsKey(OFFSET) && stats.containsKey(NEXT)
                ? Optional.of(
                        new HistoryFork(new ReplicationPosition(stats.get(FORMER), stats.get(OFFSET)), stats.get(NEXT)))
                : Optional.empty();
    }

    /** Returns the fork as the stats of a {@link CommandReply}. */
    public Map<String, Long> toMap() {
        return Map.of(FORMER, previous.idPrefix(), OFFSET, previous.offset(), NEXT, next);
    }

    /** Translates a position to the current replication id; empty unless the position precedes the fork. */
    public Optional<ReplicationPosition> translate(ReplicationPosition point) {
        return point.idPrefix() == previous.idPrefix() && point.offset() <= previous.offset()
                ? Optional.of(new ReplicationPosition(next, point.offset()))
                : Optional.empty();
    }
}
