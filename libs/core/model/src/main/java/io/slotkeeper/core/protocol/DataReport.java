package io.slotkeeper.core.protocol;

import io.slotkeeper.core.codec.BinaryInput;
import io.slotkeeper.core.codec.BinaryOutput;
import io.slotkeeper.core.safety.ReplicationHistory;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The {@link Heartbeat} section about the node's replication history. The agent reads these values once a second, and
 * whenever they change.
 *
 * @param agent the name of the agent
 * @param runId the run ID of the server process
 * @param replicationId the {@code master_replid} at the time of reading
 * @param history the replication history stored in the data; absent if it cannot be stored, because the server is older
 *     than Redis 7 or the agent lacks the permission
 * @param uptimeSeconds the uptime of the server process
 * @param linkDownSeconds for a replica: how long its replication link has been down; 0 if the link was never up, and -1
 *     while it is up
 * @param startOffset the replication offset at which the process started or was promoted, as far as the server reports
 *     it
 * @param linkDownReason for a replica: a short reason why its replication link is down; empty if the link is up or the
 *     reason is unknown
 * @param writesAfterCheckpoint for a replica: it may have received writes after the last marker of its replication history
 * @param noWritesSinceStart it has neither accepted writes nor synced since it started
 * @param previousReplicationId the stream that ended at {@code startOffset}; empty if there is none, and from agents of release 0.3
 * @param files what the agent knows about the files
 */
public record DataReport(
        String agent,
        String runId,
        String replicationId,
        Optional<ReplicationHistory> history,
        long uptimeSeconds,
        long linkDownSeconds,
        long startOffset,
        String linkDownReason,
        boolean writesAfterCheckpoint,
        boolean noWritesSinceStart,
        String previousReplicationId,
        FileReport files) {
    private static final int FORMAT = 1;

    public DataReport {
        Objects.requireNonNull(agent);
        Objects.requireNonNull(runId);
        Objects.requireNonNull(replicationId);
        Objects.requireNonNull(history);
        Objects.requireNonNull(linkDownReason);
    }

    /** Creates a report that contains only the values read from the node. */
    public DataReport(
            String agent,
            String runId,
            String replicationId,
            Optional<ReplicationHistory> history,
            long uptimeSeconds,
            long linkDownSeconds,
            long startOffset,
            String linkDownReason) {
        this(
                agent,
                runId,
                replicationId,
                history,
                uptimeSeconds,
                linkDownSeconds,
                startOffset,
                linkDownReason,
                false,
                false,
                "",
                FileReport.UNKNOWN);
    }

    /** Returns a copy that includes the agent's own observations. */
    public DataReport with(boolean hasWritesAfterCheckpoint, boolean hasNoWritesSinceStart) {
        return with(history, hasWritesAfterCheckpoint, hasNoWritesSinceStart, previousReplicationId, files);
    }

    /** Returns a copy whose data has survived that election; see {@link ReplicationHistory#survivedElection}. */
    public DataReport withSurvivedElection(long election) {
        return history.map(known -> withHistory(known.withSurvivedElection(election)))
                .orElse(this);
    }

    /** Returns a copy with another history marker. */
    public DataReport withHistory(ReplicationHistory marker) {
        return with(Optional.of(marker), writesAfterCheckpoint, noWritesSinceStart, previousReplicationId, files);
    }

    /** Returns a copy that names the stream which ended at {@link #startOffset}. */
    public DataReport withPreviousReplicationId(String previous) {
        return with(history, writesAfterCheckpoint, noWritesSinceStart, previous, files);
    }

    /** Returns a copy with facts about the node's files. */
    public DataReport withFiles(FileReport known) {
        return with(history, writesAfterCheckpoint, noWritesSinceStart, previousReplicationId, known);
    }

    private DataReport with(
            Optional<ReplicationHistory> marker,
            boolean hasWrites,
            boolean untouched,
            String previous,
            FileReport known) {
        return new DataReport(
                agent,
                runId,
                replicationId,
                marker,
                uptimeSeconds,
                linkDownSeconds,
                startOffset,
                linkDownReason,
                hasWrites,
                untouched,
                previous,
                known);
    }

    /** Returns whether this report describes the same process and replication id as the given node state. */
    public boolean isAbout(ReportedNodeState nodeState) {
        return runId.equals(nodeState.runId()) && replicationId.equals(nodeState.replicationId());
    }

    /**
     * Returns whether this report was taken while the replication link was up, although the link is now down. The
     * replica may have received more writes in between.
     */
    public boolean isOutdated(ReportedNodeState nodeState) {
        return nodeState.role() == NodeRole.REPLICA && nodeState.synced() && !nodeState.linkUp() && linkDownSeconds < 0;
    }

    /**
     * Returns whether only time and write progress have changed since the earlier report, so that this report can wait
     * for the next periodic heartbeat.
     */
    public boolean isUnchangedSince(DataReport earlier) {
        return runId.equals(earlier.runId)
                && replicationId.equals(earlier.replicationId)
                && linkDownSeconds < 0
                && earlier.linkDownSeconds < 0
                && noWritesSinceStart == earlier.noWritesSinceStart
                && history.map(ReplicationHistory::newestElection)
                        .equals(earlier.history.map(ReplicationHistory::newestElection));
    }

    /** Encodes the report as names and values, so that later releases can add fields. */
    public byte[] encode() {
        Map<String, String> fields = new TreeMap<>();
        fields.put("agent", agent);
        fields.put("run", runId);
        fields.put("history", replicationId);
        history.ifPresent(known -> fields.put("lineage", known.text()));
        fields.put("uptime", Long.toString(uptimeSeconds));
        fields.put("linkDown", Long.toString(linkDownSeconds));
        fields.put("start", Long.toString(startOffset));
        fields.put("linkTrouble", linkDownReason);
        if (writesAfterCheckpoint) {
            fields.put("beyondNote", "");
        }
        if (noWritesSinceStart) {
            fields.put("untouched", "");
        }
        if (!previousReplicationId.isEmpty()) {
            fields.put("previous", previousReplicationId);
        }
        files.writeTo(fields);
        BinaryOutput out = new BinaryOutput();
        out.putByte(FORMAT);
        return out.putTexts(fields).toByteArray();
    }

    /**
     * Decodes a report.
     *
     * @throws io.slotkeeper.core.codec.MalformedEncodingException if the bytes are not a valid report in this format
     */
    public static DataReport decode(byte[] bytes) {
        return WireFormat.open(bytes, FORMAT, "data report").getWhole(DataReport::readFrom);
    }

    private static DataReport readFrom(BinaryInput in) {
        Map<String, String> fields = in.getTexts();
        return new DataReport(
                fields.getOrDefault("agent", ""),
                fields.getOrDefault("run", ""),
                fields.getOrDefault("history", ""),
                Optional.ofNullable(fields.get("lineage")).map(ReplicationHistory::parse),
                number(fields, "uptime", 0),
                number(fields, "linkDown", -1),
                number(fields, "start", 0),
                fields.getOrDefault("linkTrouble", ""),
                fields.containsKey("beyondNote"),
                fields.containsKey("untouched"),
                fields.getOrDefault("previous", ""),
                FileReport.readFrom(fields));
    }

    private static long number(Map<String, String> fields, String name, long defaultValue) {
        return fields.containsKey(name) ? Long.parseLong(fields.get(name)) : defaultValue;
    }
}
