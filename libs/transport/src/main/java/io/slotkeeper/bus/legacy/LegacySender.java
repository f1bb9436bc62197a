package io.slotkeeper.bus.legacy;

import io.slotkeeper.bus.line.MessageTransport;
import io.slotkeeper.bus.line.Series;
import io.slotkeeper.core.protocol.AddressNames;
import io.slotkeeper.core.protocol.AgentLeaseStatus;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.BriefReport;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.ExternalAddressReport;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeLoad;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Sends the sections of a heartbeat as separate messages to the 0.2.0 coordinators, which do not accept heartbeats. Not
 * thread-safe.
 */
public final class LegacySender {
    /**
     * The interval at which unchanged sections are repeated. A 0.2.0 leader lets the {@code AgentLeaseStatus} section expire,
     * and proposes an outside address only when it receives one.
     */
    private static final long REPEAT_NANOS = 900_000_000L;

    /** The node condition is repeated less often, because it can be large. */
    private static final long REPEAT_CONDITION_NANOS = 5_000_000_000L;

    private final MessageTransport transport;
    private final Series reports;
    private final List<Section<?>> sections;

    public LegacySender(MessageTransport transport) {
        this.transport = transport;
        this.reports = series(AddressNames.REPORTS);
        this.sections = List.of(
                new Section<>(AddressNames.NOTES, Heartbeat::leaseStatus, AgentLeaseStatus::encode, REPEAT_NANOS),
                new Section<>(AddressNames.DATA, Heartbeat::data, DataReport::encode, Long.MAX_VALUE),
                new Section<>(
                        AddressNames.CONDITIONS, Heartbeat::condition, NodeCondition::encode, REPEAT_CONDITION_NANOS),
                new Section<>(
                        AddressNames.OUTSIDE, Heartbeat::externalAddress, ExternalAddressReport::encode, REPEAT_NANOS),
                new Section<>(AddressNames.LOADS, Heartbeat::load, NodeLoad::encode, 0));
    }

    private Series series(String address) {
        return transport.series(address).unlessServed(AddressNames.HEARTBEATS);
    }

    /**
     * Sends the sections and then the node report. The leader makes its decisions when the report arrives, and needs
     * the sections by then.
     */
    public void send(Heartbeat heartbeat, Optional<Heartbeat> previous) {
        sections.forEach(section -> section.send(heartbeat));
        AgentReport report = legacyReport(heartbeat.report());
        previous.flatMap(before -> BriefReport.of(report, legacyReport(before.report())))
                .ifPresentOrElse(
                        brief -> reports.sendDelta(brief.encode(), report::encode),
                        () -> reports.send(report.encode()));
    }

    /** A 0.2.0 coordinator knows only cluster mode, and cannot decode the problem {@code CLUSTER_ENABLED}. */
    private static AgentReport legacyReport(AgentReport report) {
        boolean standalone = report.problem() == NodeProblem.CLUSTER_ENABLED
                || report.nodeState().filter(ReportedNodeState::isStandalone).isPresent();
        return standalone ? report.with(NodeProblem.CLUSTER_DISABLED, Optional.empty()) : report;
    }

    private final class Section<T> {
        private final Series series;
        private final Function<Heartbeat, Optional<T>> value;
        private final Function<T, byte[]> encoder;
        private final long repeatNanos;
        private Optional<T> sent = Optional.empty();
        private long sentNanos;

        Section(String address, Function<Heartbeat, Optional<T>> value, Function<T, byte[]> encoder, long repeatNanos) {
            this.series = series(address);
            this.value = value;
            this.encoder = encoder;
            this.repeatNanos = repeatNanos;
            // A coordinator that has just connected needs the section with the next report.
            transport.onReachable(address, () -> sent = Optional.empty());
        }

        void send(Heartbeat heartbeat) {
            Optional<T> current = value.apply(heartbeat);
            long now = heartbeat.report().sentNanos();
            if (current.isPresent() && (!current.equals(sent) || now - sentNanos >= repeatNanos)) {
                sent = current;
                sentNanos = now;
                series.send(encoder.apply(current.get()));
            }
        }
    }
}
