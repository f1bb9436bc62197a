package io.slotkeeper.bus;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.bus.line.ConnectionManager;
import io.slotkeeper.bus.line.MessageTransport;
import io.slotkeeper.bus.line.Series;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AddressNames;
import io.slotkeeper.core.protocol.AgentIdentity;
import io.slotkeeper.core.protocol.AgentLeaseStatus;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.ExternalAddressReport;
import io.slotkeeper.core.protocol.FeatureLevel;
import io.slotkeeper.core.protocol.GuardStatus;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.KillReason;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.NodeLoad;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReplicaRequirement;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.ResumePoint;
import io.slotkeeper.core.protocol.TopologyAnomalies;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Vertx;
import io.vertx.core.net.SocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests heartbeats between agents and coordinators of the current and earlier releases, over real connections. */
class HeartbeatsTest {
    private static final AgentIdentity AGENT = new AgentIdentity("a1", "i1", "", "127.0.0.1", 7000, 17_000);
    private static final AgentLeaseStatus LEASE_STATUS =
            new AgentLeaseStatus("a1", "i1", 1000, "", KillReason.NONE, 7, 0, Optional.empty());
    private static final DataReport DATA = new DataReport("a1", "run", "history", Optional.empty(), 60, -1, 0, "");
    private static final NodeCondition CONDITION =
            NodeCondition.of("a1", "i1", Optional.empty(), Optional.empty(), Optional.empty());
    private static final ExternalAddressReport EXTERNAL_ADDRESS = new ExternalAddressReport("a1", Optional.empty());
    private static final NodeLoad LOAD = new NodeLoad("a1", Map.of(NodeLoad.CLIENTS, 1L));

    private final Vertx vertx = Vertx.vertx();
    private final List<SocketAddress> coordinators = new CopyOnWriteArrayList<>();
    private final List<Heartbeat> received = new CopyOnWriteArrayList<>();
    private long sequence;

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void eachCoordinatorGetsTheProtocolOfItsRelease() {
        Heartbeats.listen(coordinator(), received::add);
        MessageTransport old = coordinator();
        List<Object> messages = new CopyOnWriteArrayList<>();
        old.subscribe(AddressNames.NOTES, message -> messages.add(AgentLeaseStatus.decode(message)));
        old.subscribe(AddressNames.DATA, message -> messages.add(DataReport.decode(message)));
        old.subscribe(AddressNames.CONDITIONS, message -> messages.add(NodeCondition.decode(message)));
        old.subscribe(AddressNames.OUTSIDE, message -> messages.add(ExternalAddressReport.decode(message)));
        old.subscribe(AddressNames.LOADS, message -> messages.add(NodeLoad.decode(message)));
        old.subscribe(
                AddressNames.REPORTS,
                message -> messages.add(AgentReport.decode(message).identity()));
        Heartbeats sender = new Heartbeats(agent());

        repeat(
                () -> sender.send(next()),
                () -> !received.isEmpty()
                        && messages.containsAll(List.of(LEASE_STATUS, DATA, CONDITION, EXTERNAL_ADDRESS, LOAD, AGENT)));
        // While the connection opens, the agent may have seen the old addresses before the new one.
        long connected = sequence;
        repeat(
                () -> sender.send(next()),
                () -> received.get(received.size() - 1).report().sequence() > connected + 3);

        assertThat(received)
                .filteredOn(heartbeat -> heartbeat.report().sequence() > connected + 1)
                .allMatch(heartbeat -> heartbeat.equals(heartbeat(FeatureLevel.LATEST, heartbeat.report())));
    }

    @Test
    void thePreviousReleaseSeesAStandaloneServerAsUnusable() {
        List<AgentReport> reports = new CopyOnWriteArrayList<>();
        coordinator().subscribe(AddressNames.REPORTS, message -> reports.add(AgentReport.decode(message)));
        Heartbeats sender = new Heartbeats(agent());
        ReportedNodeState standalone = new ReportedNodeState(
                NodeId.ofAgent("a1"),
                "run",
                "7.0.15",
                NodeRole.PRIMARY,
                Optional.empty(),
                "history",
                0,
                false,
                false,
                0,
                0,
                SlotSet.all(),
                0,
                0,
                TopologyAnomalies.NONE,
                true,
                false,
                false,
                false,
                NodeConfig.DEFAULTS,
                new ReplicaRequirement(0, 0),
                ResumePoint.UNKNOWN);

        repeat(
                () -> {
                    sender.send(heartbeat(
                            FeatureLevel.LATEST, next().report().with(NodeProblem.NONE, Optional.of(standalone))));
                    sender.send(heartbeat(
                            FeatureLevel.LATEST, next().report().with(NodeProblem.CLUSTER_ENABLED, Optional.empty())));
                },
                () -> reports.size() >= 2);

        assertThat(reports)
                .allMatch(report -> report.problem() == NodeProblem.CLUSTER_DISABLED
                        && report.nodeState().isEmpty());
    }

    @Test
    void theMessagesOfThePreviousReleaseBecomeHeartbeats() {
        Heartbeats.listen(coordinator(), received::add);
        MessageTransport agent = agent();
        Series reports = agent.series(AddressNames.REPORTS);

        repeat(
                () -> {
                    agent.send(AddressNames.NOTES, LEASE_STATUS.encode());
                    agent.send(AddressNames.DATA, DATA.encode());
                    agent.send(AddressNames.CONDITIONS, CONDITION.encode());
                    agent.send(AddressNames.OUTSIDE, EXTERNAL_ADDRESS.encode());
                    agent.send(AddressNames.LOADS, LOAD.encode());
                    reports.send(next().report().encode());
                },
                () -> received.stream().anyMatch(each -> each.equals(heartbeat(FeatureLevel.V0_2, each.report()))));

        assertThat(received).allMatch(heartbeat -> heartbeat.level() == FeatureLevel.V0_2);
    }

    @Test
    void anAgentOfTheFirstReleaseIsRecognised() {
        Heartbeats.listen(coordinator(), received::add);
        MessageTransport agent = agent();

        repeat(() -> agent.send(AddressNames.REPORTS, next().report().encode()), () -> received.stream()
                .anyMatch(heartbeat -> heartbeat.level() == FeatureLevel.V0_1));
    }

    private static void repeat(Runnable action, BooleanSupplier done) {
        Awaitility.await()
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(10))
                .until(() -> {
                    action.run();
                    return done.getAsBoolean();
                });
    }

    private Heartbeat next() {
        return heartbeat(
                FeatureLevel.LATEST,
                new AgentReport(
                        AGENT,
                        ++sequence,
                        System.nanoTime(),
                        ProcessState.UNKNOWN,
                        0,
                        0,
                        NodeProblem.NONE,
                        GuardStatus.NONE,
                        Optional.empty()));
    }

    private static Heartbeat heartbeat(int level, AgentReport report) {
        return new Heartbeat(
                level,
                report,
                Optional.of(LEASE_STATUS),
                Optional.of(DATA),
                Optional.of(CONDITION),
                Optional.of(EXTERNAL_ADDRESS),
                Optional.of(LOAD),
                Optional.empty());
    }

    private MessageTransport coordinator() {
        ConnectionManager manager = new ConnectionManager(vertx);
        coordinators.add(
                SocketAddress.inetSocketAddress(manager.listen("127.0.0.1", 0).await(), "127.0.0.1"));
        return manager.transport();
    }

    private MessageTransport agent() {
        ConnectionManager manager = new ConnectionManager(vertx);
        manager.dial(() -> Set.copyOf(coordinators));
        return manager.transport();
    }
}
