package io.slotkeeper.bus.legacy;

import io.slotkeeper.bus.line.MessageTransport;
import io.slotkeeper.core.protocol.AddressNames;
import io.slotkeeper.core.protocol.AgentLeaseStatus;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.ExternalAddressReport;
import io.slotkeeper.core.protocol.FeatureLevel;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeLoad;
import io.slotkeeper.core.protocol.ReportReader;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Converts each node report of a 0.2.0 agent into a heartbeat, together with the sections that the agent sent before
 * the report. Runs on one Vert.x context.
 */
public final class LegacyReceiver {
    private final Map<String, String> instances = new HashMap<>();
    private final Map<String, AgentLeaseStatus> notes = new HashMap<>();
    private final Map<String, DataReport> data = new HashMap<>();
    private final Map<String, NodeCondition> conditions = new HashMap<>();
    private final Map<String, ExternalAddressReport> outside = new HashMap<>();
    private final Map<String, NodeLoad> loads = new HashMap<>();

    private LegacyReceiver() {}

    /**
     * Starts listening.
     *
     * @param lenient wraps a listener so that it survives malformed messages
     */
    public static void listen(
            MessageTransport transport, Consumer<Heartbeat> listener, UnaryOperator<Consumer<byte[]>> lenient) {
        LegacyReceiver receiver = new LegacyReceiver();
        transport.subscribe(
                AddressNames.NOTES,
                lenient.apply(store(receiver.notes, AgentLeaseStatus::decode, AgentLeaseStatus::agent)));
        transport.subscribe(
                AddressNames.DATA, lenient.apply(store(receiver.data, DataReport::decode, DataReport::agent)));
        transport.subscribe(
                AddressNames.CONDITIONS,
                lenient.apply(store(receiver.conditions, NodeCondition::decode, NodeCondition::agent)));
        transport.subscribe(
                AddressNames.OUTSIDE,
                lenient.apply(store(receiver.outside, ExternalAddressReport::decode, ExternalAddressReport::agent)));
        transport.subscribe(
                AddressNames.LOADS, lenient.apply(store(receiver.loads, NodeLoad::decode, NodeLoad::agent)));
        transport.subscribeSeries(AddressNames.REPORTS, scope -> {
            ReportReader reader = new ReportReader();
            return lenient.apply(message -> listener.accept(receiver.assemble(reader.read(message))));
        });
        // Agents of 0.2.0 send every report as part of a series. Only older agents send single messages.
        transport.subscribe(
                AddressNames.REPORTS,
                lenient.apply(
                        message -> listener.accept(Heartbeat.of(FeatureLevel.V0_1, AgentReport.decode(message)))));
    }

    private static <T> Consumer<byte[]> store(
            Map<String, T> sections, Function<byte[], T> decoder, Function<T, String> agent) {
        return message -> {
            T section = decoder.apply(message);
            sections.put(agent.apply(section), section);
        };
    }

    private Heartbeat assemble(AgentReport report) {
        String agent = report.identity().name();
        String instance = report.identity().instance();
        String previous = instances.put(agent, instance);
        if (previous != null && !previous.equals(instance)) {
            // These two sections do not identify the agent process, so they may be from the previous one.
            data.remove(agent);
            outside.remove(agent);
        }
        return new Heartbeat(
                FeatureLevel.V0_2,
                report,
                Optional.ofNullable(notes.get(agent))
                        .filter(leaseStatus -> leaseStatus.instance().equals(instance)),
                Optional.ofNullable(data.get(agent)),
                Optional.ofNullable(conditions.get(agent))
                        .filter(condition -> condition.instance().equals(instance)),
                Optional.ofNullable(outside.get(agent)),
                Optional.ofNullable(loads.remove(agent)),
                Optional.empty());
    }
}
