package io.slotkeeper.core.protocol;

import io.slotkeeper.core.codec.BinaryInput;
import io.slotkeeper.core.codec.MalformedEncodingException;
import java.util.Optional;
import java.util.function.Function;

/** Rebuilds the {@link Heartbeat}s that one agent sends over one connection. Not thread-safe. */
public final class HeartbeatReader {
    private final ReportReader reports = new ReportReader();
    private int level = FeatureLevel.OLDEST;
    private Optional<AgentLeaseStatus> leaseStatus = Optional.empty();
    private Optional<DataReport> data = Optional.empty();
    private Optional<NodeCondition> condition = Optional.empty();
    private Optional<ExternalAddressReport> externalAddress = Optional.empty();
    private Optional<NodeLoad> load = Optional.empty();
    private Optional<ServerCapabilities> capabilities = Optional.empty();
    private Optional<GroupReport> group = Optional.empty();
    private MalformedEncodingException failure;

    /**
     * Reads the next heartbeat.
     *
     * @throws MalformedEncodingException if a section is malformed. That section is empty from then on. The other
     *     sections are kept, because the agent does not send them again
     */
    public Heartbeat read(byte[] message) {
        BinaryInput in = WireFormat.open(message, Heartbeat.FORMAT, "heartbeat");
        Optional<AgentReport> report = Optional.empty();
        failure = null;
        while (in.hasMore()) {
            int tag = in.getByte();
            byte[] body = in.getBytes();
            switch (tag) {
                case Heartbeat.LEVEL -> {
                    level = decode(body, bytes -> new BinaryInput(bytes).getInt())
                            .orElse(level);
                    // This starts a complete heartbeat, which omits the group section in cluster mode.
                    group = Optional.empty();
                }
                case Heartbeat.REPORT -> report = decode(body, reports::read);
                case Heartbeat.LEASE_STATUS -> leaseStatus = decode(body, AgentLeaseStatus::decode);
                case Heartbeat.DATA -> data = decode(body, DataReport::decode);
                case Heartbeat.CONDITION -> condition = decode(body, NodeCondition::decode);
                case Heartbeat.EXTERNAL_ADDRESS -> externalAddress = decode(body, ExternalAddressReport::decode);
                case Heartbeat.LOAD -> load = decode(body, NodeLoad::decode);
                case Heartbeat.CAPABILITIES -> capabilities = decode(body, ServerCapabilities::decode);
                case Heartbeat.GROUP -> group = decode(body, GroupReport::decode);
                default -> {
                    // Skip a section that a later release has added.
                }
            }
        }
        if (failure != null || report.isEmpty()) {
            throw failure != null ? failure : new MalformedEncodingException("a heartbeat has no report");
        }
        return new Heartbeat(
                level, report.get(), leaseStatus, data, condition, externalAddress, load, capabilities, group);
    }

    private <T> Optional<T> decode(byte[] body, Function<byte[], T> decoder) {
        try {
            return body.length == 0 ? Optional.empty() : Optional.of(decoder.apply(body));
        } catch (MalformedEncodingException e) {
            failure = e;
            return Optional.empty();
        }
    }

    /**
     * Reads the full and compact node reports that one agent sends over one connection. Not thread-safe.
     */
    static final class ReportReader {
        private Optional<AgentReport> lastFull = Optional.empty();

        /**
         * Reads the next report.
         *
         * @throws MalformedEncodingException if the bytes are not a valid report, or depend on a full report that could not
         *     be read
         */
        public AgentReport read(byte[] message) {
            int format = message.length > 0 ? Byte.toUnsignedInt(message[0]) : 0;
            if (format == BriefReport.FORMAT) {
                return BriefReport.decode(message).expand(require(lastFull));
            }
            // If this report is malformed, later ones must not build on the outdated one.
            Optional<AgentReport> previous = lastFull;
            lastFull = Optional.empty();
            AgentReport report = format == PeerViewReport.FORMAT
                    ? PeerViewReport.decode(message).expand(require(previous))
                    : AgentReport.decode(message);
            lastFull = Optional.of(report);
            return report;
        }

        private static AgentReport require(Optional<AgentReport> full) {
            return full.orElseThrow(
                    () -> new MalformedEncodingException("received a brief report without a preceding full report"));
        }
    }
}
