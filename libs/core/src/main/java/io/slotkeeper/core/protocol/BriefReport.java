package io.slotkeeper.core.protocol;

import io.slotkeeper.core.codec.BinaryOutput;
import java.util.Objects;
import java.util.Optional;

/**
 * An {@link AgentReport} that says "as before": it holds only what changes from one heartbeat to the next. The values are no differences, so one that
 * is lost spoils no later one.
 */
public record BriefReport(long sequence, long sentNanos, long silentMicros, long offset, long keys) {
    /** Whole reports, which come at the same address, count their formats from 1. */
    static final int FORMAT = 128;

    /** Empty unless the report can be made again from it and the one before, to the last bit. */
    public static Optional<BriefReport> of(AgentReport report, AgentReport before) {
        boolean alike = report.process() == before.process()
                && report.downMicros() == before.downMicros()
                && report.problem() == before.problem()
                && Objects.equals(report.identity(), before.identity())
                && Objects.equals(report.guarding(), before.guarding());
        return report.view()
                .filter(view -> alike
                        && before.view().filter(view::isAlikeButForProgress).isPresent())
                .map(view -> new BriefReport(
                        report.sequence(), report.sentNanos(), report.silentMicros(), view.offset(), view.keys()));
    }

    /** The report that it stands for. That shares all else with the one before, so the two are quickly compared. */
    AgentReport after(AgentReport before) {
        return new AgentReport(
                before.identity(),
                sequence,
                sentNanos,
                before.process(),
                before.downMicros(),
                silentMicros,
                before.problem(),
                before.guarding(),
                before.view().map(view -> view.withProgress(offset, keys)));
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
     * Decodes one.
     *
     * @throws io.slotkeeper.core.codec.MalformedEncodingException if the bytes are none
     */
    public static BriefReport decode(byte[] bytes) {
        return WireFormat.open(bytes, FORMAT, "brief report")
                .getWhole(in -> new BriefReport(in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong()));
    }
}
