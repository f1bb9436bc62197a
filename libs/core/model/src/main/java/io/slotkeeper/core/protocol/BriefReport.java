package io.slotkeeper.core.protocol;

import io.slotkeeper.core.codec.BinaryOutput;
import java.util.Objects;
import java.util.Optional;

/**
 * A compact {@link AgentReport} that means "otherwise unchanged". It contains only the fields that change with every
 * heartbeat. The values are absolute, so a lost report does not affect later ones.
 */
public record BriefReport(long sequence, long sentNanos, long silentMicros, long offset, long keys) {
    /** Distinct from the formats of full reports, which arrive at the same address and are numbered from 1. */
    static final int FORMAT = 128;

    /**
     * Returns the brief form of a report, or empty if the report cannot be rebuilt exactly from that form and the
     * previous report.
     */
    public static Optional<BriefReport> of(AgentReport report, AgentReport previous) {
        return ignoringPeerView(report, previous)
                .filter(brief -> report.nodeState()
                        .orElseThrow()
                        .hasSamePeerView(previous.nodeState().orElseThrow()));
    }

    /** Like {@link #of}, but the node's view of its peers may have changed. */
    static Optional<BriefReport> ignoringPeerView(AgentReport report, AgentReport previous) {
        boolean unchanged = report.process() == previous.process()
                && report.downMicros() == previous.downMicros()
                && report.problem() == previous.problem()
                && Objects.equals(report.identity(), previous.identity())
                && Objects.equals(report.guardStatus(), previous.guardStatus());
        return report.nodeState()
                .filter(nodeState -> unchanged
                        && previous.nodeState()
                                .filter(nodeState::hasSameOwnState)
                                .isPresent())
                .map(nodeState -> new BriefReport(
                        report.sequence(),
                        report.sentNanos(),
                        report.silentMicros(),
                        nodeState.offset(),
                        nodeState.keys()));
    }

    /**
     * Rebuilds the full report. The result shares its other fields with the previous report, so comparing the two is
     * fast.
     */
    AgentReport expand(AgentReport previous) {
        return new AgentReport(
                previous.identity(),
                sequence,
                sentNanos,
                previous.process(),
                previous.downMicros(),
                silentMicros,
                previous.problem(),
                previous.guardStatus(),
                previous.nodeState().map(nodeState -> nodeState.withProgress(offset, keys)));
    }

    public byte[] encode() {
        return new BinaryOutput()
                .putByte(FORMAT)
                .putLong(sequence)
                .putLong(sentNanos)
                .putLong(silentMicros)
                .putLong(offset)
                .putLong(keys)
                .toByteArray();
    }

    /**
     * Decodes a brief report.
     *
     * @throws io.slotkeeper.core.codec.MalformedEncodingException if the bytes are not a valid brief report
     */
    public static BriefReport decode(byte[] bytes) {
        return WireFormat.open(bytes, FORMAT, "brief report")
                .getWhole(in -> new BriefReport(in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong()));
    }
}
