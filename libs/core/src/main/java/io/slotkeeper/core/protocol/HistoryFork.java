package io.slotkeeper.core.protocol;

import java.util.Map;
import java.util.Optional;

/**
 * The point at which a node switched to a new replication id. A server remembers only its latest switch.
 *
 * @param former the last position under the previous replication id that the data contains
 * @param next the current replication id, in the form that {@link HistoryPoint} uses
 */
public record HistoryFork(HistoryPoint former, long next) {
    private static final String FORMER = "forkedFrom";
    private static final String OFFSET = "forkedAt";
    private static final String NEXT = "forkedTo";

    /**
     * Creates the fork from the values in {@code INFO replication}; empty if the server has no previous replication id.
     */
    public static Optional<HistoryFork> of(String replicationId, Resumed before) {
        return before.replicationId().isEmpty()
                ? Optional.empty()
                : Optional.of(new HistoryFork(
                        HistoryPoint.of(before.replicationId(), before.offset() - 1),
                        HistoryPoint.of(replicationId, 0).history()));
    }

    /** Reads the output of {@link #toMap}; empty for agents of earlier releases, which do not send it. */
    public static Optional<HistoryFork> of(Map<String, Long> figures) {
        return figures.containsKey(FORMER) && figures.containsKey(OFFSET) && figures.containsKey(NEXT)
                ? Optional.of(
                        new HistoryFork(new HistoryPoint(figures.get(FORMER), figures.get(OFFSET)), figures.get(NEXT)))
                : Optional.empty();
    }

    /** Returns the fork as the stats of a {@link CommandReply}. */
    public Map<String, Long> toMap() {
        return Map.of(FORMER, former.history(), OFFSET, former.offset(), NEXT, next);
    }

    /** Translates a position to the current replication id; empty unless the position precedes the fork. */
    public Optional<HistoryPoint> carry(HistoryPoint point) {
        return point.history() == former.history() && point.offset() <= former.offset()
                ? Optional.of(new HistoryPoint(next, point.offset()))
                : Optional.empty();
    }
}
