package io.slotkeeper.core.protocol;

import io.slotkeeper.core.codec.MalformedEncodingException;
import java.util.Optional;

/**
 * Reads the full and compact node reports that one agent sends over one connection. Not thread-safe.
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
