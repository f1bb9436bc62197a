package io.slotkeeper.core.safety;

/**
 * An offset in a replication stream.
 *
 * @param stream the first digits of the replication ID; see {@link #streamOf}
 * @param offset the offset in bytes
 */
public record StreamOffset(String stream, long offset) {

    private static final int STREAM_DIGITS = 12;

    public StreamOffset {
        stream = streamOf(stream);
    }

    /** Returns the name of a stream in markers and in the Raft log: the first 48 bits of its replication ID. */
    public static String streamOf(String replicationId) {
        return replicationId.substring(0, Math.min(STREAM_DIGITS, replicationId.length()));
    }

    /** Returns the offset that includes every write of a stream. */
    public static StreamOffset endOf(String stream) {
        return new StreamOffset(stream, Long.MAX_VALUE);
    }

    boolean includes(StreamOffset other) {
        return stream.equals(other.stream) && offset >= other.offset;
    }
}
