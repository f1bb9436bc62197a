package io.slotkeeper.core.protocol;

import java.util.Map;
import java.util.Optional;

/**
 * Where a node's replication history went on from the one before. A server remembers only its last fork.
 *
 * @param former the last place of the former history that the data holds
 * @param next the present history, as a {@link HistoryPoint} names it
 */
public record HistoryFork(HistoryPoint former, long next) {
    private static final String FORMER = "forkedFrom";
    private static final String OFFSET = "forkedAt";
    private static final String NEXT = "forkedTo";

    /** By what a server says of its replication; empty when it knows no former history. */
    public static Optional<HistoryFork> of(String replicationId, Resumed before) {
        return before.replicationId().isEmpty()
                ? Optional.empty()
                : Optional.of(new HistoryFork(
                        HistoryPoint.of(before.replicationId(), before.offset() - 1),
                        HistoryPoint.of(replicationId, 0).history()));
    }

    /** Reads what {@link #toMap} wrote; agents of earlier releases say nothing. */
    public static Optional<HistoryFork> of(Map<String, Long> figures) {
        return figures.containsKey(FORMER) && figures.containsKey(OFFSET) && figures.containsKey(NEXT)
                ? Optional.of(
                        new HistoryFork(new HistoryPoint(figures.get(FORMER), figures.get(OFFSET)), figures.get(NEXT)))
                : Optional.empty();
    }

    /** As it stands in a {@link CommandReply}. */
    public Map<String, Long> toMap() {
        return Map.of(FORMER, former.history(), OFFSET, former.offset(), NEXT, next);
    }

    /** The same place in the present history; empty unless it lies before the fork. */
    public Optional<HistoryPoint> carry(HistoryPoint point) {
        return point.history() == former.history() && point.offset() <= former.offset()
                ? Optional.of(new HistoryPoint(next, point.offset()))
                : Optional.empty();
    }
}
