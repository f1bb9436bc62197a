package io.slotkeeper.core.protocol;

import io.slotkeeper.core.codec.MalformedEncodingException;
import java.util.Optional;

/**
 * Reads the full and {@link BriefReport brief} node reports that one agent sends over one connection. Not thread-safe.
 */
public final class ReportReader {
    private Optional<AgentReport> lastFull = Optional.empty();

    /**
     * Reads the next report.
     *
     * @throws MalformedEncodingException if the bytes are not a valid report, or depend on a full report that could not
     *     be read
     */
    public AgentReport read(byte[] message) {
        if (message.length > 0 && Byte.toUnsignedInt(message[0]) == BriefReport.FORMAT) {
            return BriefReport.decode(message)
                    .expand(lastFull.orElseThrow(() ->
                            new MalformedEncodingException("received a brief report without a preceding full report")));
        }
        lastFull = Optional.empty();
        AgentReport report = AgentReport.decode(message);
        lastFull = Optional.of(report);
        return report;
    }
}
