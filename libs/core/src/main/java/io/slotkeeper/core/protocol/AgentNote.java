package io.slotkeeper.core.protocol;

import io.slotkeeper.core.codec.BinaryInput;
import io.slotkeeper.core.codec.BinaryOutput;
import io.slotkeeper.core.codec.MalformedEncodingException;
import java.util.Objects;
import java.util.Optional;

/**
 * The {@link Heartbeat} section on the lease and the fence. Later releases may add to its end.
 *
 * @param agent stable name
 * @param instance the agent's process
 * @param leaseMillis how long the leases last that it counts with
 * @param killedRun the process of its node that it kills by itself; empty when it kills none
 * @param reason why; {@link KillReason#NONE} when it kills none
 * @param obeyed the highest {@link Rank} of a term that it has had orders or leases of
 * @param cpuLimitMillis thousandths of a core that it can count on, by its limit or its share of a contended host; 0 without either
 * @param fence the oldest fence that has ended and that a leader may not have recorded yet
 */
public record AgentNote(
        String agent,
        String instance,
        long leaseMillis,
        String killedRun,
        KillReason reason,
        long obeyed,
        long cpuLimitMillis,
        Optional<FenceReport> fence) {
    private static final int FORMAT = 1;

    public AgentNote {
        Objects.requireNonNull(agent);
        Objects.requireNonNull(instance);
        Objects.requireNonNull(killedRun);
        Objects.requireNonNull(reason);
    }

    public byte[] encode() {
        BinaryOutput out = new BinaryOutput()
                .putByte(FORMAT)
                .putText(agent)
                .putText(instance)
                .putLong(leaseMillis)
                .putText(killedRun)
                .putText(reason.name())
                .putLong(obeyed)
                .putLong(cpuLimitMillis);
        fence.ifPresent(report ->
                out.putLong(report.number()).putText(report.cause().name()).putLong(report.millis()));
        return out.toByteArray();
    }

    /**
     * Decodes a note, also one of a later release.
     *
     * @throws MalformedEncodingException if the bytes are no note
     */
    public static AgentNote decode(byte[] bytes) {
        BinaryInput in = WireFormat.open(bytes, FORMAT, "agent note");
        return new AgentNote(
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
