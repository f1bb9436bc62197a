package io.slotkeeper.core.protocol;

import io.slotkeeper.core.codec.BinaryInput;
import io.slotkeeper.core.codec.BinaryOutput;
import io.slotkeeper.core.codec.MalformedEncodingException;
import java.util.Objects;
import java.util.Optional;

/**
 * The {@link Heartbeat} section about the agent's lease and fence. Later releases may append fields. The format has three
 * unused fields.
 *
 * @param agent the stable name of the agent
 * @param instance the id of the agent process
 * @param leaseMillis the lease duration that the agent currently uses
 * @param highestTerm the highest term, as a {@link FencingToken}, in any command or lease that the agent has received
 * @param fence the oldest fence that has ended and that the leader may not have recorded yet
 */
public record AgentLeaseStatus(
        String agent, String instance, long leaseMillis, long highestTerm, Optional<FenceReport> fence) {
    private static final int FORMAT = 1;

    public AgentLeaseStatus {
        Objects.requireNonNull(agent);
        Objects.requireNonNull(instance);
    }

    public byte[] encode() {
        BinaryOutput out = new BinaryOutput()
                .putByte(FORMAT)
                .putText(agent)
                .putText(instance)
                .putLong(leaseMillis)
                .putText("")
                .putText("")
                .putLong(highestTerm)
                .putLong(0);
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
        String agent = in.getText();
        String instance = in.getText();
        long leaseMillis = in.getLong();
        in.getText();
        in.getText();
        long highestTerm = in.getLong();
        in.getLong();
        return new AgentLeaseStatus(
                agent,
                instance,
                leaseMillis,
                highestTerm,
                in.hasMore()
                        ? Optional.of(new FenceReport(in.getLong(), FenceReport.Cause.of(in.getText()), in.getLong()))
                        : Optional.empty());
    }
}
