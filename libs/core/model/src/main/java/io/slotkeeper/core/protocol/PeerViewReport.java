package io.slotkeeper.core.protocol;

import io.slotkeeper.core.codec.BinaryInput;
import io.slotkeeper.core.codec.BinaryOutput;
import io.slotkeeper.core.map.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * A compact {@link AgentReport} that means "only the node's view of its peers has changed". All agents send one after a
 * node has failed or was promoted, so it must be cheap to read.
 */
public record PeerViewReport(BriefReport progress, long viewDigest, List<NodeId> disconnectedPeers) {
    /** Distinct from the formats of full and {@link BriefReport brief} reports. */
    static final int FORMAT = 129;

    public PeerViewReport {
        disconnectedPeers = List.copyOf(disconnectedPeers);
    }

    /** Returns this form of a report, or empty if the report also differs from the previous one in other ways. */
    static Optional<PeerViewReport> of(AgentReport report, AgentReport previous) {
        return BriefReport.ignoringPeerView(report, previous).map(progress -> {
            ReportedNodeState state = report.nodeState().orElseThrow();
            return new PeerViewReport(
                    progress, state.viewDigest(), state.anomalies().disconnectedPeers());
        });
    }

    /** Rebuilds the full report. */
    AgentReport expand(AgentReport previous) {
        return progress.expand(previous.with(
                previous.problem(),
                previous.nodeState().map(state -> state.withPeerView(viewDigest, disconnectedPeers))));
    }

    public byte[] encode() {
        BinaryOutput out =
                new BinaryOutput().putByte(FORMAT).putBytes(progress.encode()).putLong(viewDigest);
        out.putList(disconnectedPeers, (list, peer) -> list.putText(peer.hex()));
        return out.toByteArray();
    }

    public static PeerViewReport decode(byte[] bytes) {
        return WireFormat.open(bytes, FORMAT, "peer view report").getWhole(PeerViewReport::readFrom);
    }

    private static PeerViewReport readFrom(BinaryInput in) {
        return new PeerViewReport(
                BriefReport.decode(in.getBytes()), in.getLong(), in.getList(list -> new NodeId(list.getText())));
    }
}
