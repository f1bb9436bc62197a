package io.slotkeeper.bus.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.bus.access.ClusterFiles;
import io.slotkeeper.bus.access.ClusterIdentity;
import io.slotkeeper.bus.access.ClusterRole;
import io.slotkeeper.core.protocol.AddressNames;
import io.slotkeeper.testkit.Certificates;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tests which messages each role may send when agents and coordinators use certificates. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
class MutualTlsConnectionTest {
    private static final String COMMANDS = AddressNames.agent("a1", "x");
    private static final String REQUESTS = "slotkeeper.internal.coordinator.c1.promote";
    private static final byte[] PAYLOAD = "word".getBytes(StandardCharsets.UTF_8);
    private static final Duration OBSERVATION_TIME = Duration.ofSeconds(1);

    @TempDir
    static Path directory;

    private final List<Vertx> running = new ArrayList<>();
    private Optional<ClusterIdentity> coordinator;
    private Optional<ClusterIdentity> agent;
    private Optional<ClusterIdentity> foreign;

    @BeforeAll
    void createCertificates() throws IOException {
        Certificates.in(directory);
        coordinator = identity(directory, "c1", ClusterRole.COORDINATOR);
        agent = identity(directory, "a1", ClusterRole.AGENT);
        Path other = Files.createDirectory(directory.resolve("other"));
        Certificates.in(other);
        foreign = identity(other, "c1", ClusterRole.COORDINATOR);
    }

    private static Optional<ClusterIdentity> identity(Path directory, String name, ClusterRole role) {
        Certificates made = Certificates.member(directory, name, role.unit());
        return Optional.of(
                ClusterIdentity.read(new ClusterFiles(made.authority(), made.certificate(), made.key()), role));
    }

    @AfterEach
    void close() {
        running.forEach(vertx -> vertx.close().await());
        running.clear();
    }

    private ConnectionManager manager(Optional<ClusterIdentity> identity) {
        Vertx vertx = Vertx.vertx();
        running.add(vertx);
        return new ConnectionManager(vertx, identity);
    }

    private SocketAddress listen(ConnectionManager manager) {
        return SocketAddress.inetSocketAddress(manager.listen("127.0.0.1", 0).await(), "127.0.0.1");
    }

    private MessageTransport connectAs(Optional<ClusterIdentity> identity, SocketAddress address) {
        ConnectionManager manager = manager(identity);
        manager.dial(() -> Set.of(address));
        return manager.transport();
    }

    private static boolean answers(MessageTransport transport, String address) {
        return transport
                .request(address, PAYLOAD, 500)
                .transform(result -> Future.succeededFuture(result.succeeded()))
                .await();
    }

    @Test
    void anAgentSendsHeartbeatsAndReceivesCommandsButCannotSendCommands() {
        ConnectionManager c1 = manager(coordinator);
        List<String> received = new CopyOnWriteArrayList<>();
        for (String address : List.of(AddressNames.HEARTBEATS, AddressNames.HTTP)) {
            c1.transport().subscribe(address, message -> received.add(address));
        }
        c1.transport().handleRequests(REQUESTS, Future::succeededFuture);
        SocketAddress address = listen(c1);
        MessageTransport a1 = connectAs(agent, address);
        a1.handleRequests(COMMANDS, Future::succeededFuture);
        a1.handleRequests(AddressNames.term("c2"), Future::succeededFuture);
        MessageTransport c2 = connectAs(coordinator, address);

        Awaitility.await().until(() -> answers(c1.transport(), COMMANDS));
        assertThatThrownBy(() -> a1.request(REQUESTS, PAYLOAD, 1000).await())
                .satisfies(refused -> assertThat(RequestFailedException.isUndelivered(refused))
                        .isTrue());
        assertThat(answers(c1.transport(), AddressNames.term("c2"))).isFalse();
        Awaitility.await().until(() -> answers(c2, REQUESTS));
        a1.send(AddressNames.HTTP, PAYLOAD);
        a1.send(AddressNames.HEARTBEATS, PAYLOAD);
        Awaitility.await().until(() -> !received.isEmpty());
        assertThat(received).containsOnly(AddressNames.HEARTBEATS);
    }

    @Test
    void aPeerWithoutATrustedCertificateIsRejected() {
        ConnectionManager c1 = manager(coordinator);
        c1.transport().handleRequests(REQUESTS, Future::succeededFuture);
        SocketAddress address = listen(c1);
        MessageTransport uncertified = connectAs(Optional.empty(), address);
        MessageTransport other = connectAs(foreign, address);
        Awaitility.await()
                .during(OBSERVATION_TIME)
                .until(() -> !answers(uncertified, REQUESTS) && !answers(other, REQUESTS));
        MessageTransport c2 = connectAs(coordinator, address);
        Awaitility.await().until(() -> answers(c2, REQUESTS));
    }

    /** Without a countermeasure, TLS would resume the earlier session and keep presenting the old certificate. */
    @Test
    void aConnectionIsReestablishedAfterTheCaChanges(@TempDir Path place) {
        Certificates.in(place);
        try (ClusterIdentity ofC1 =
                        identity(place, "c1", ClusterRole.COORDINATOR).orElseThrow();
                ClusterIdentity ofA1 = identity(place, "a1", ClusterRole.AGENT).orElseThrow()) {
            ConnectionManager c1 = manager(Optional.of(ofC1));
            List<NetSocket> relayed = new CopyOnWriteArrayList<>();
            connectAs(Optional.of(ofA1), relay(listen(c1), relayed)).handleRequests(COMMANDS, Future::succeededFuture);
            Awaitility.await().until(() -> answers(c1.transport(), COMMANDS));
            List<X509Certificate> before = List.of(currentCertificate(ofC1), currentCertificate(ofA1));

            Certificates.in(place);
            Certificates.member(place, "c1", ClusterRole.COORDINATOR.unit());
            Certificates.member(place, "a1", ClusterRole.AGENT.unit());
            ofC1.watch();
            ofA1.watch();
            Awaitility.await()
                    .until(() ->
                            !before.contains(currentCertificate(ofC1)) && !before.contains(currentCertificate(ofA1)));
            List.copyOf(relayed).forEach(socket -> socket.close().await());

            Awaitility.await().until(() -> answers(c1.transport(), COMMANDS));
        }
    }

    private static X509Certificate currentCertificate(ClusterIdentity identity) {
        return identity.keys().getCertificateChain(identity.keys().getClientAliases("EC", null)[0])[0];
    }

    /** Starts a TCP proxy whose connections the test can close, and returns its address. */
    private SocketAddress relay(SocketAddress to, List<NetSocket> accepted) {
        Vertx vertx = Vertx.vertx();
        running.add(vertx);
        NetClient onward = vertx.createNetClient();
        NetServer server = vertx.createNetServer().connectHandler(near -> {
            accepted.add(near.pause());
            onward.connect(to).onSuccess(far -> {
                near.pipeTo(far);
                far.pipeTo(near);
            });
        });
        return SocketAddress.inetSocketAddress(
                server.listen(0, "127.0.0.1").await().actualPort(), "127.0.0.1");
    }

    @Test
    void anAgentAcceptsCommandsOnlyFromCoordinators() {
        for (Optional<ClusterIdentity> impostor : List.of(agent, foreign, Optional.<ClusterIdentity>empty())) {
            ConnectionManager impostorManager = manager(impostor);
            connectAs(agent, listen(impostorManager)).handleRequests(COMMANDS, Future::succeededFuture);
            Awaitility.await().during(OBSERVATION_TIME).until(() -> !answers(impostorManager.transport(), COMMANDS));
        }
    }
}
