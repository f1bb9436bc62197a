package io.slotkeeper.core.protocol;

import java.util.Map;
import java.util.Optional;

/**
 * A place in a replication history. Data that holds it holds everything that was written before.
 *
 * @param history the first 48 bits of {@code master_replid}
 * @param offset in bytes
 */
public record HistoryPoint(long history, long offset) {
    /** A place that no data holds. */
    public static final HistoryPoint NOWHERE = new HistoryPoint(0, Long.MAX_VALUE);

    private static final int HISTORY_DIGITS = 12;
    private static final String HISTORY = "history";
    private static final String OFFSET = "offset";

    /**
     * A place in the history of this id.
     *
     * @param replicationId {@code master_replid}, 40 hex digits
     */
    public static HistoryPoint of(String replicationId, long offset) {
        return new HistoryPoint(number(replicationId), offset);
    }

    private static long number(String replicationId) {
        return Long.parseLong(replicationId.substring(0, HISTORY_DIGITS), 16);
    }

    /** As it stands in a {@link CommandReply}. */
    public Map<String, Long> toMap() {
        return Map.of(HISTORY, history, OFFSET, offset);
    }

    /** Reads what {@link #toMap} wrote; agents of earlier releases say nothing. */
    public static Optional<HistoryPoint> of(Map<String, Long> figures) {
        return figures.containsKey(HISTORY) && figures.containsKey(OFFSET)
                ? Optional.of(new HistoryPoint(figures.get(HISTORY), figures.get(OFFSET)))
                : Optional.empty();
    }

    /**
     * Whether a primary's data holds it.
     *
     * @param replicationId the history that the primary writes
     * @param reached how far that has come
     * @param former the one that it went on from, if it knows it
     */
    public boolean isIn(String replicationId, long reached, Resumed former) {
        return number(replicationId) == history
                ? offset <= reached
                : !former.replicationId().isEmpty()
                        && number(former.replicationId()) == history
                        && offset < former.offset();
    }
}
