package io.slotkeeper.core.protocol;

import io.slotkeeper.core.codec.BinaryOutput;
import java.util.Optional;
import java.util.function.Function;

/**
 * The only message that an agent sends to the coordinators: a snapshot of the agent's whole state. A section is empty
 * until the agent has read its values.
 *
 * <p>The encoding is a format byte, followed by a tag, a length and a body for each section that differs from the
 * previous heartbeat on the connection. An empty body clears a section. Readers skip unknown tags, so a release adds a
 * section by taking the next tag. Tags are never reused.
 *
 * @param level the agent's {@link FeatureLevel}
 * @param report the agent's identity, the process state and the node's view of the cluster
 * @param leaseStatus the state of the agent's lease and fence
 * @param data the replication history; it may still describe the node's previous process, see
 *     {@link DataReport#isAbout}
 * @param condition write obstacles, ACL users, functions and the state of the managed configuration
 * @param externalAddress the node's external address
 * @param load present only in the heartbeat that follows a measurement
 * @param capabilities the capabilities of the server process that the report describes
 * @param group present for a server without cluster mode
 */
public record Heartbeat(
        int level,
        AgentReport report,
        Optional<AgentLeaseStatus> leaseStatus,
        Optional<DataReport> data,
        Optional<NodeCondition> condition,
        Optional<ExternalAddressReport> externalAddress,
        Optional<NodeLoad> load,
        Optional<ServerCapabilities> capabilities,
        Optional<GroupReport> group) {
    /** The maximum interval between two heartbeats of a process. Failure detection relies on it. */
    public static final long MAX_INTERVAL_MILLIS = 300;

    static final int FORMAT = 1;
    static final int LEVEL = 1;
    static final int REPORT = 2;
    static final int LEASE_STATUS = 3;
    static final int DATA = 4;
    static final int CONDITION = 5;
    static final int EXTERNAL_ADDRESS = 6;
    static final int LOAD = 7;
    static final int CAPABILITIES = 8;
    static final int GROUP = 9;

    /** Returns a copy with another node report. */
    public Heartbeat withReport(AgentReport other) {
        return new Heartbeat(level, other, leaseStatus, data, condition, externalAddress, load, capabilities, group);
    }

    /** Returns a copy with another condition. */
    public Heartbeat withCondition(NodeCondition other) {
        return new Heartbeat(
                level, report, leaseStatus, data, Optional.of(other), externalAddress, load, capabilities, group);
    }

    /** Returns a heartbeat without the optional sections. */
    public static Heartbeat of(int level, AgentReport report) {
        return new Heartbeat(
                level,
                report,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** Encodes all sections. */
    public byte[] encode() {
        return encode(Optional.empty());
    }

    /** Encodes the changes, for a {@link HeartbeatReader} that has read the previous heartbeat. */
    public byte[] encodeAfter(Heartbeat previous) {
        return encode(Optional.of(previous));
    }

    private byte[] encode(Optional<Heartbeat> previous) {
        BinaryOutput out = new BinaryOutput().putByte(FORMAT);
        if (previous.isEmpty()) {
            out.putByte(LEVEL).putBytes(new BinaryOutput().putInt(level).toByteArray());
        }
        out.putByte(REPORT).putBytes(previous.flatMap(this::encodeChanges).orElseGet(report::encode));
        put(out, LEASE_STATUS, previous, Heartbeat::leaseStatus, AgentLeaseStatus::encode);
        put(out, DATA, previous, Heartbeat::data, DataReport::encode);
        put(out, CONDITION, previous, Heartbeat::condition, NodeCondition::encode);
        put(out, EXTERNAL_ADDRESS, previous, Heartbeat::externalAddress, ExternalAddressReport::encode);
        put(out, LOAD, previous, Heartbeat::load, NodeLoad::encode);
        put(out, CAPABILITIES, previous, Heartbeat::capabilities, ServerCapabilities::encode);
        if (group.isPresent() || previous.flatMap(Heartbeat::group).isPresent()) {
            put(out, GROUP, previous, Heartbeat::group, GroupReport::encode);
        }
        return out.toByteArray();
    }

    private Optional<byte[]> encodeChanges(Heartbeat previous) {
        return BriefReport.of(report, previous.report)
                .map(BriefReport::encode)
                .or(() -> PeerViewReport.of(report, previous.report).map(PeerViewReport::encode));
    }

    private <T> void put(
            BinaryOutput out,
            int tag,
            Optional<Heartbeat> previous,
            Function<Heartbeat, Optional<T>> section,
            Function<T, byte[]> encoder) {
        Optional<T> value = section.apply(this);
        if (previous.isEmpty() || !value.equals(section.apply(previous.get()))) {
            out.putByte(tag).putBytes(value.map(encoder).orElseGet(() -> new byte[0]));
        }
    }
}
