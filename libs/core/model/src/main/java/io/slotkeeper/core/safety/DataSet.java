package io.slotkeeper.core.safety;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;

/**
 * The identity of a shard's data, as the Raft log records it: the streams that the shard's primaries have written.
 * Data that has passed through none of them is foreign, however new it looks.
 *
 * <p>The first stream names the data set. It is also the first entry of every history marker, so that even very old files
 * are recognized, and so that markers of release 0.3 need no migration.
 *
 * @param streams the first stream, and the newest ones, oldest first
 * @param epoch the shard epoch of the primary that was recorded last
 * @param primaryRunId the process of that primary
 * @param marked whether the servers are known to store history markers, so that data without one is suspect
 */
public record DataSet(List<String> streams, long epoch, String primaryRunId, boolean marked) {

    private static final int MAX_STREAMS = 32;

    public DataSet {
        List<String> kept = new ArrayList<>(new LinkedHashSet<>(streams));
        if (kept.size() > MAX_STREAMS) {
            kept.subList(1, kept.size() - MAX_STREAMS + 1).clear();
        }
        streams = List.copyOf(kept);
    }

    /** Returns this data set after a primary has continued it. */
    public DataSet continuedBy(Position primary, long newEpoch, String runId) {
        List<String> next = new ArrayList<>(primary.history().streams().limit(1).toList());
        next.addAll(streams);
        primary.reached().forEach(offset -> next.add(offset.stream()));
        return new DataSet(
                next, newEpoch, runId, marked || primary.history().last().isPresent());
    }

    /** Returns this data set with one more stream. */
    public DataSet with(String replicationId) {
        List<String> next = new ArrayList<>(streams);
        next.add(StreamOffset.streamOf(replicationId));
        return new DataSet(next, epoch, primaryRunId, marked);
    }

    public String identity() {
        return streams.get(0);
    }

    /** Returns whether a primary of the shard has written the stream with this replication ID. */
    public boolean hasStream(String replicationId) {
        return streams.contains(StreamOffset.streamOf(replicationId));
    }

    /** Returns whether data that ends at one offset lacks writes up to another. False if that is unknown. */
    public boolean isBefore(StreamOffset end, StreamOffset other) {
        int index = streams.indexOf(end.stream());
        return index >= 0
                && (end.stream().equals(other.stream())
                        ? end.offset() < other.offset()
                        : index < streams.indexOf(other.stream()));
    }

    /** Returns whether data has passed through any stream of this data set. */
    public boolean isRelatedTo(Position data) {
        return data.streams().anyMatch(streams::contains);
    }
}
