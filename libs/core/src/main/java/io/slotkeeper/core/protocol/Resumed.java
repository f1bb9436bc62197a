package io.slotkeeper.core.protocol;

/**
 * Where the data ended that a primary's process read from disk when it started. Replicas that were further have writes that it lost. It holds
 * until the process copies other data.
 *
 * @param replicationId id of the history that the data is of ({@code master_replid2}); empty when nobody knows: the process was a
 *     replica before, read nothing, or is a Redis before 7.0
 * @param offset of the first byte that is missing ({@code second_repl_offset})
 */
public record Resumed(String replicationId, long offset) {
    /** Nobody knows. */
    public static final Resumed UNKNOWN = new Resumed("", -1);

    /** Whether this data is of the same history as the other and goes further. */
    public boolean isAheadOf(Resumed other) {
        return !replicationId.isEmpty() && replicationId.equals(other.replicationId) && offset > other.offset;
    }
}
