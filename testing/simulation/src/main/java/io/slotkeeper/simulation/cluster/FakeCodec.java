package io.slotkeeper.simulation.cluster;

import io.slotkeeper.core.protocol.AgentNote;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.BriefReport;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.EndorseRequest;
import io.slotkeeper.core.protocol.GuardedOrder;
import io.slotkeeper.core.protocol.LeaseGrant;
import io.slotkeeper.core.protocol.ReportReader;
import io.slotkeeper.core.record.RecordCodec;
import io.slotkeeper.core.record.SlotMapRecord;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Sends everything through its encoding, as between real processes, or hands it over as it is: encoding costs more than all the
 * rest of a simulation, and finds nothing new in the millionth run.
 */
final class FakeCodec {
    private final boolean encodes;
    private final Map<String, AgentReport> lastReports = new HashMap<>();
    private final Map<String, ReportReader> readers = new HashMap<>();

    FakeCodec(boolean encodes) {
        this.encodes = encodes;
    }

    /** Briefly where that says the same, as an agent sends it. */
    AgentReport coded(AgentReport report) {
        if (!encodes) {
            return report;
        }
        String agent = report.identity().name();
        byte[] message = Optional.ofNullable(lastReports.put(agent, report))
                .flatMap(before -> BriefReport.of(report, before))
                .map(BriefReport::encode)
                .orElseGet(report::encode);
        return readers.computeIfAbsent(agent, first -> new ReportReader()).read(message);
    }

    DataReport coded(DataReport report) {
        return encodes ? DataReport.decode(report.encode()) : report;
    }

    AgentNote coded(AgentNote note) {
        return encodes ? AgentNote.decode(note.encode()) : note;
    }

    GuardedOrder coded(GuardedOrder command) {
        return encodes ? GuardedOrder.decode(command.encode()) : command;
    }

    CommandReply coded(CommandReply reply) {
        return encodes ? CommandReply.decode(reply.encode()) : reply;
    }

    LeaseGrant coded(LeaseGrant grant) {
        return encodes ? LeaseGrant.decode(grant.encode()) : grant;
    }

    EndorseRequest coded(EndorseRequest request) {
        return encodes ? EndorseRequest.decode(request.encode()) : request;
    }

    SlotMapRecord coded(SlotMapRecord record) {
        return encodes ? RecordCodec.decode(RecordCodec.encode(record)) : record;
    }
}
