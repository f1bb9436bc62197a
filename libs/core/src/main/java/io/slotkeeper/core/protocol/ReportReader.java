package io.slotkeeper.core.protocol;

import io.slotkeeper.core.codec.MalformedEncodingException;
import java.util.Optional;

/** Reads the reports that one agent sends over one connection, whole and {@link BriefReport brief} ones. For one thread. */
public final class ReportReader {
    private Optional<AgentReport> lastWhole = Optional.empty();

    /**
     * The next report.
     *
     * @throws MalformedEncodingException if the bytes are none, or refer to one that could not be read
     */
    public AgentReport read(byte[] message) {
        if (message.length > 0 && Byte.toUnsignedInt(message[0]) == BriefReport.FORMAT) {
            return BriefReport.decode(message)
                    .after(lastWhole.orElseThrow(
                            () -> new MalformedEncodingException("a brief report follows no whole one")));
        }
        lastWhole = Optional.empty();
        AgentReport report = AgentReport.decode(message);
        lastWhole = Optional.of(report);
        return report;
    }
}
