package io.slotkeeper.core.protocol;

import io.slotkeeper.core.safety.ReplicationHistory;
import java.util.Map;
import java.util.Optional;

/**
 * A position in a replication stream. Data that contains the position also contains all earlier writes.
 *
 * @param idPrefix the first 48 bits of {@code master_replid}
 * @param offset the replication offset, in bytes
 */
public record ReplicationPosition(long idPrefix, long offset) {
    /** A position that no data contains. */
    public static final ReplicationPosition NOWHERE = new ReplicationPosition(0, Long.MAX_VALUE);

    private static final int HISTORY_DIGITS = 12;
    private static final String HISTORY = "history";
    private static final String OFFSET = "offset";

    /**
     * Returns the position at an offset of the stream with that replication id.
     *
     * @param replicationId {@code master_replid}, 40 hexadecimal digits
     */
    public static ReplicationPosition of(String replicationId, long offset) {
        return new ReplicationPosition(idPrefixOf(replicationId), offset);
    }

    private static long idPrefixOf(String replicationId) {
        return Long.parseLong(replicationId.substring(0, HISTORY_DIGITS), 16);
    }

    /**
     * Returns whether the history has a marker after this position. An equal offset proves nothing, because the offset of a
     * primary without replicas does not advance.
     */
    public boolean isBeforeMarkerIn(ReplicationHistory history) {
        return history.points().stream()
                .anyMatch(point -> idPrefixOf(point.idPrefix()) == idPrefix && point.offset() > offset);
    }

    /** Returns the position as the stats of a {@link CommandReply}. */
    public Map<String, Long> toMap() {
        return Map.of(HISTORY, idPrefix, OFFSET, offset);
    }

    /** Reads the output of {@link #toMap}; empty for agents of earlier releases, which do not send it. */
    public static Optional<ReplicationPosition> of(Map<String, Long> stats) {
        return stats.containsKey(HISTORY) && stats.containsKey(OFFSET)
                ? Optional.of(new ReplicationPosition(stats.get(HISTORY), stats.get(OFFSET)))
                : Optional.empty();
    }

    /**
     * Returns whether a primary's data contains this position.
     *
     * @param replicationId the primary's current replication id
     * @param currentOffset the primary's current offset
     * @param previous the primary's previous replication id and the offset at which it ended, if known
     */
    public boolean isIn(String replicationId, long currentOffset, ResumePoint previous) {
        return idPrefixOf(replicationId) == idPrefix
                ? offset <= currentOffset
                : !previous.replicationId().isEmpty()
                        && idPrefixOf(previous.replicationId()) == idPrefix
                        && offset < previous.offset();
    }
}
