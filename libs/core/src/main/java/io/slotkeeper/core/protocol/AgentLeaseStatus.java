package io.slotkeeper.core.protocol;

import io.slotkeeper.core.codec.BinaryInput;
import io.slotkeeper.core.codec.BinaryOutput;
import io.slotkeeper.core.codec.MalformedEncodingException;
import java.util.Objects;
import java.util.Optional;

/**
 * The {@link Heartbeat} section about the agent's lease and fence. Later releases may append fields.
 *
 * @param agent the stable name of the agent
 * @param instance the id of the agent process
 * @param leaseMillis the lease duration that the agent currently uses
 * @param killedRunId the run ID of the server process that the agent is killing on its own initiative; empty if there is
 *     none
 * @param reason the reason for the kill; {@link KillReason#NONE} if there is none
 * @param highestTerm the highest term, as a {@link FencingToken}, in any command or lease that the agent has received
 * @param cpuLimitMillis the CPU that the agent can rely on, in millicores: its CPU limit, or its share of a contended
 *     host; 0 if neither applies
 * @param fence the oldest fence that has ended and that the leader may not have recorded yet
 */
public record AgentLeaseStatus(
        String agent,
        String instance,
        long leaseMillis,
        String killedRunId,
        KillReason reason,
        long highestTerm,
        long cpuLimitMillis,
        Optional<FenceReport> fence) {
    private static final int FORMAT = 1;

    public AgentLeaseStatus {
        Objects.requireNonNull(agent);
        Objects.requireNonNull(instance);
        Objects.requireNonNull(killedRunId);
        Objects.requireNonNull(reason);
    }

    public byte[] encode() {
        BinaryOutput out = new BinaryOutput()
                .putByte(FORMAT)
                .putText(agent)
                .putText(instance)
                .putLong(leaseMillis)
                .putText(killedRunId)
                .putText(reason.name())
                .putLong(highestTerm)
                .putLong(cpuLimitMillis);
        fence.ifPresent(report ->
                out.putLong(report.number()).putText(report.cause().name()).putLong(report.millis()));
        return out.toByteArray();
    }

    /**
     * Decodes the section, and ignores fields that a later release has appended.
     *
     * @throws MalformedEncodingException if the bytes are not a valid lease status
     */
    public static AgentLeaseStatus decode(byte[] bytes) {
        BinaryInput in = WireFormat.open(bytes, FORMAT, "agent note");
        return new AgentLeaseStatus(
                in.getText(),
                in.getText(),
                in.getLong(),
                in.getText(),
                KillReason.of(in.getText()),
                in.getLong(),
                in.getLong(),
                in.hasMore()
                        ? Optional.of(new FenceReport(in.getLong(), FenceReport.Cause.of(in.getText()), in.getLong()))
                        : Optional.empty());
    }
}
