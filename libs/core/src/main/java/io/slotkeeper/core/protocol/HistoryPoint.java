package io.slotkeeper.core.protocol;

import java.util.Map;
import java.util.Optional;

/**
 * A position in a replication stream. Data that contains the position also contains all earlier writes.
 *
 * @param history the first 48 bits of {@code master_replid}
 * @param offset the replication offset, in bytes
 */
public record HistoryPoint(long history, long offset) {
    /** A position that no data contains. */
    public static final HistoryPoint NOWHERE = new HistoryPoint(0, Long.MAX_VALUE);

    private static final int HISTORY_DIGITS = 12;
    private static final String HISTORY = "history";
    private static final String OFFSET = "offset";

    /**
     * Returns the position at an offset of the stream with that replication id.
     *
     * @param replicationId {@code master_replid}, 40 hexadecimal digits
     */
    public static HistoryPoint of(String replicationId, long offset) {
        return new HistoryPoint(number(replicationId), offset);
    }

    private static long number(String replicationId) {
        return Long.parseLong(replicationId.substring(0, HISTORY_DIGITS), 16);
    }

    /** Returns the position as the stats of a {@link CommandReply}. */
    public Map<String, Long> toMap() {
        return Map.of(HISTORY, history, OFFSET, offset);
    }

    /** Reads the output of {@link #toMap}; empty for agents of earlier releases, which do not send it. */
    public static Optional<HistoryPoint> of(Map<String, Long> figures) {
        return figures.containsKey(HISTORY) && figures.containsKey(OFFSET)
                ? Optional.of(new HistoryPoint(figures.get(HISTORY), figures.get(OFFSET)))
                : Optional.empty();
    }

    /**
     * Returns whether a primary's data contains this position.
     *
     * @param replicationId the primary's current replication id
     * @param reached the primary's current offset
     * @param former the primary's previous replication id and the offset at which it ended, if known
     */
    public boolean isIn(String replicationId, long reached, Resumed former) {
        return number(replicationId) == history
                ? offset <= reached
                : !former.replicationId().isEmpty()
                        && number(former.replicationId()) == history
                        && offset < former.offset();
    }
}
