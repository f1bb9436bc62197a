package io.slotkeeper.bus;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.bus.connection.ConnectionManager;
import io.slotkeeper.bus.connection.MessageTransport;
import io.slotkeeper.core.protocol.AgentIdentity;
import io.slotkeeper.core.protocol.AgentLeaseStatus;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.ExternalAddressReport;
import io.slotkeeper.core.protocol.FeatureLevel;
import io.slotkeeper.core.protocol.GuardStatus;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeLoad;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.ProcessState;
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

/** Tests heartbeats between agents and coordinators  over real connections. */
class HeartbeatsTest {
    private static final AgentIdentity AGENT = new AgentIdentity("a1", "i1", "", "127.0.0.1", 7000, 17_000);
    private static final AgentLeaseStatus LEASE_STATUS = new AgentLeaseStatus("a1", "i1", 1000, 7, Optional.empty());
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
    void everyHeartbeatArrivesWithItsUnchangedSections() {
        Heartbeats.listen(coordinator(), received::add);
        Heartbeats sender = new Heartbeats(agent());

        repeat(() -> sender.send(next()), () -> received.size() > 3);

        assertThat(received).allMatch(heartbeat -> heartbeat.equals(heartbeat(heartbeat.report())));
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
        return heartbeat(new AgentReport(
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

    private static Heartbeat heartbeat(AgentReport report) {
        return new Heartbeat(
                FeatureLevel.LATEST,
                report,
                Optional.of(LEASE_STATUS),
                Optional.of(DATA),
                Optional.of(CONDITION),
                Optional.of(EXTERNAL_ADDRESS),
                Optional.of(LOAD),
                Optional.empty(),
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
