package io.slotkeeper.bus;

import io.slotkeeper.bus.line.Lines;
import io.slotkeeper.bus.line.Series;
import io.slotkeeper.core.protocol.AddressNames;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.BriefReport;
import java.util.Optional;

/** Sends the reports of one agent to all coordinators, as a {@link BriefReport} where that says the same. For one thread. */
public final class ReportSender {
    private final Series series;
    private Optional<AgentReport> last = Optional.empty();

    public ReportSender(Lines lines) {
        this.series = lines.series(AddressNames.REPORTS);
    }

    public void send(AgentReport report) {
        Optional<BriefReport> brief = last.flatMap(before -> BriefReport.of(report, before));
        if (brief.isPresent()) {
            series.repeat(brief.get().encode(), report::encode);
        } else {
            series.send(report.encode());
        }
        last = Optional.of(report);
    }
}
