package io.slotkeeper.core.protocol;

import io.slotkeeper.core.codec.BinaryInput;
import io.slotkeeper.core.codec.BinaryOutput;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The {@link Heartbeat} section on the node's replication history. The agent reads it once a second and when it changes.
 *
 * @param agent the agent's name
 * @param runId the node's process
 * @param replicationId the history that the data was of when this was read ({@code master_replid})
 * @param lineage where the data comes from; absent when the server cannot keep it: Redis before 7, or an agent without the right to it
 * @param uptimeSeconds how long the process runs
 * @param linkDownSeconds replica: for how long the link to its primary is down, 0 if it was never up; -1 while it is up
 * @param startOffset replication offset with which the process began or took over, as far as it says so
 * @param linkTrouble replica: why its link to the primary is down, in a few words; empty when it is up or nobody knows
 * @param beyondNote replica: it may have received writes after the one that noted its lineage
 * @param untouched primary: it has refused all writes since it started
 */
public record DataReport(
        String agent,
        String runId,
        String replicationId,
        Optional<Lineage> lineage,
        long uptimeSeconds,
        long linkDownSeconds,
        long startOffset,
        String linkTrouble,
        boolean beyondNote,
        boolean untouched) {
    private static final int FORMAT = 1;

    public DataReport {
        Objects.requireNonNull(agent);
        Objects.requireNonNull(runId);
        Objects.requireNonNull(replicationId);
        Objects.requireNonNull(lineage);
        Objects.requireNonNull(linkTrouble);
    }

    /** What the node says by itself. */
    public DataReport(
            String agent,
            String runId,
            String replicationId,
            Optional<Lineage> lineage,
            long uptimeSeconds,
            long linkDownSeconds,
            long startOffset,
            String linkTrouble) {
        this(
                agent,
                runId,
                replicationId,
                lineage,
                uptimeSeconds,
                linkDownSeconds,
                startOffset,
                linkTrouble,
                false,
                false);
    }

    /** The same, with what its agent has seen. */
    public DataReport with(boolean isBeyondNote, boolean isUntouched) {
        return new DataReport(
                agent,
                runId,
                replicationId,
                lineage,
                uptimeSeconds,
                linkDownSeconds,
                startOffset,
                linkTrouble,
                isBeyondNote,
                isUntouched);
    }

    /** The same of data that has outlived an election, see {@link Lineage#outlived}. */
    public DataReport outliving(long election) {
        return new DataReport(
                agent,
                runId,
                replicationId,
                lineage.map(known -> known.outliving(election)),
                uptimeSeconds,
                linkDownSeconds,
                startOffset,
                linkTrouble,
                beyondNote,
                untouched);
    }

    /** Whether it is about the data that a node has just reported on. */
    public boolean isAbout(NodeView view) {
        return runId.equals(view.runId()) && replicationId.equals(view.replicationId());
    }

    /** Whether it was told while the replica still received its primary's writes, which it does no more: they may have come since. */
    public boolean isOutdated(NodeView view) {
        return view.role() == NodeRole.REPLICA && view.synced() && !view.linkUp() && linkDownSeconds < 0;
    }

    /** Whether only time and writes have passed since the earlier report, so that this one can wait for the next periodic heartbeat. */
    public boolean repeats(DataReport earlier) {
        return runId.equals(earlier.runId)
                && replicationId.equals(earlier.replicationId)
                && linkDownSeconds < 0
                && earlier.linkDownSeconds < 0
                && untouched == earlier.untouched
                && lineage.map(Lineage::newestElection).equals(earlier.lineage.map(Lineage::newestElection));
    }

    /** Names and values, so that later releases may add some. */
    public byte[] encode() {
        Map<String, String> fields = new TreeMap<>();
        fields.put("agent", agent);
        fields.put("run", runId);
        fields.put("history", replicationId);
        lineage.ifPresent(known -> fields.put("lineage", known.text()));
        fields.put("uptime", Long.toString(uptimeSeconds));
        fields.put("linkDown", Long.toString(linkDownSeconds));
        fields.put("start", Long.toString(startOffset));
        fields.put("linkTrouble", linkTrouble);
        if (beyondNote) {
            fields.put("beyondNote", "");
        }
        if (untouched) {
            fields.put("untouched", "");
        }
        BinaryOutput out = new BinaryOutput();
        out.putByte(FORMAT);
        return out.putTexts(fields).toByteArray();
    }

    /**
     * Decodes a report.
     *
     * @throws io.slotkeeper.core.codec.MalformedEncodingException if the bytes are no report of this format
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
                Optional.ofNullable(fields.get("lineage")).map(Lineage::parse),
                number(fields, "uptime", 0),
                number(fields, "linkDown", -1),
                number(fields, "start", 0),
                fields.getOrDefault("linkTrouble", ""),
                fields.containsKey("beyondNote"),
                fields.containsKey("untouched"));
    }

    private static long number(Map<String, String> fields, String name, long otherwise) {
        return fields.containsKey(name) ? Long.parseLong(fields.get(name)) : otherwise;
    }
}
