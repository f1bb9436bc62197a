package io.slotkeeper.bus.line;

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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tests which messages each role may send when agents and coordinators use certificates. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CertifiedLinesTest {
    private static final String ORDERS = AddressNames.agent("a1", "x");
    private static final String REQUESTS = "slotkeeper.internal.coordinator.c1.promote";
    private static final byte[] WORD = "word".getBytes(StandardCharsets.UTF_8);
    private static final Duration LONG_ENOUGH = Duration.ofSeconds(1);

    @TempDir
    static Path directory;

    private final List<Vertx> running = new ArrayList<>();
    private Optional<ClusterIdentity> coordinator;
    private Optional<ClusterIdentity> agent;
    private Optional<ClusterIdentity> foreign;

    @BeforeAll
    void make() throws IOException {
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

    private ConnectionManager station(Optional<ClusterIdentity> identity) {
        Vertx vertx = Vertx.vertx();
        running.add(vertx);
        return new ConnectionManager(vertx, identity);
    }

    private SocketAddress listen(ConnectionManager station) {
        return SocketAddress.inetSocketAddress(station.listen("127.0.0.1", 0).await(), "127.0.0.1");
    }

    private MessageTransport dialling(Optional<ClusterIdentity> identity, SocketAddress address) {
        ConnectionManager station = station(identity);
        station.dial(() -> Set.of(address));
        return station.transport();
    }

    private static boolean answers(MessageTransport lines, String address) {
        return lines.request(address, WORD, 500)
                .transform(result -> Future.succeededFuture(result.succeeded()))
                .await();
    }

    @Test
    void anAgentReportsAndObeysAndGivesNoOrders() {
        ConnectionManager c1 = station(coordinator);
        List<String> heard = new CopyOnWriteArrayList<>();
        for (String address : List.of(AddressNames.REPORTS, AddressNames.HTTP)) {
            c1.transport().subscribe(address, message -> heard.add(address));
        }
        c1.transport().handleRequests(REQUESTS, Future::succeededFuture);
        SocketAddress address = listen(c1);
        MessageTransport a1 = dialling(agent, address);
        a1.handleRequests(ORDERS, Future::succeededFuture);
        a1.handleRequests(AddressNames.term("c2"), Future::succeededFuture);
        MessageTransport c2 = dialling(coordinator, address);

        Awaitility.await().until(() -> answers(c1.transport(), ORDERS));
        assertThatThrownBy(() -> a1.request(REQUESTS, WORD, 1000).await())
                .satisfies(refused ->
                        assertThat(RequestFailedException.isUndelivered(refused)).isTrue());
        assertThat(answers(c1.transport(), AddressNames.term("c2"))).isFalse();
        Awaitility.await().until(() -> answers(c2, REQUESTS));
        a1.send(AddressNames.HTTP, WORD);
        a1.send(AddressNames.REPORTS, WORD);
        Awaitility.await().until(() -> !heard.isEmpty());
        assertThat(heard).containsOnly(AddressNames.REPORTS);
    }

    @Test
    void whoeverHasNoCertificateOrAForeignOneIsNotTalkedTo() {
        ConnectionManager c1 = station(coordinator);
        c1.transport().handleRequests(REQUESTS, Future::succeededFuture);
        SocketAddress address = listen(c1);
        MessageTransport stranger = dialling(Optional.empty(), address);
        MessageTransport other = dialling(foreign, address);
        Awaitility.await().during(LONG_ENOUGH).until(() -> !answers(stranger, REQUESTS) && !answers(other, REQUESTS));
        MessageTransport c2 = dialling(coordinator, address);
        Awaitility.await().until(() -> answers(c2, REQUESTS));
    }

    /** Without a countermeasure, TLS would resume the earlier session and keep presenting the old certificate. */
    @Test
    void aLineThatBreaksAfterAChangeOfAuthorityComesBack(@TempDir Path place) {
        Certificates.in(place);
        try (ClusterIdentity ofC1 =
                        identity(place, "c1", ClusterRole.COORDINATOR).orElseThrow();
                ClusterIdentity ofA1 = identity(place, "a1", ClusterRole.AGENT).orElseThrow()) {
            ConnectionManager c1 = station(Optional.of(ofC1));
            List<NetSocket> relayed = new CopyOnWriteArrayList<>();
            dialling(Optional.of(ofA1), relay(listen(c1), relayed)).handleRequests(ORDERS, Future::succeededFuture);
            Awaitility.await().until(() -> answers(c1.transport(), ORDERS));
            List<X509Certificate> before = List.of(shown(ofC1), shown(ofA1));

            Certificates.in(place);
            Certificates.member(place, "c1", ClusterRole.COORDINATOR.unit());
            Certificates.member(place, "a1", ClusterRole.AGENT.unit());
            ofC1.watch();
            ofA1.watch();
            Awaitility.await().until(() -> !before.contains(shown(ofC1)) && !before.contains(shown(ofA1)));
            List.copyOf(relayed).forEach(socket -> socket.close().await());

            Awaitility.await().until(() -> answers(c1.transport(), ORDERS));
        }
    }

    private static X509Certificate shown(ClusterIdentity identity) {
        return identity.keys().getCertificateChain(identity.keys().getClientAliases("EC", null)[0])[0];
    }

    /** Starts a TCP proxy whose connections the test can close, and returns its address. */
    private SocketAddress relay(SocketAddress to, List<NetSocket> taken) {
        Vertx vertx = Vertx.vertx();
        running.add(vertx);
        NetClient onward = vertx.createNetClient();
        NetServer server = vertx.createNetServer().connectHandler(near -> {
            taken.add(near.pause());
            onward.connect(to).onSuccess(far -> {
                near.pipeTo(far);
                far.pipeTo(near);
            });
        });
        return SocketAddress.inetSocketAddress(
                server.listen(0, "127.0.0.1").await().actualPort(), "127.0.0.1");
    }

    @Test
    void anAgentObeysNobodyButCoordinators() {
        for (Optional<ClusterIdentity> pretender : List.of(agent, foreign, Optional.<ClusterIdentity>empty())) {
            ConnectionManager pretending = station(pretender);
            dialling(agent, listen(pretending)).handleRequests(ORDERS, Future::succeededFuture);
            Awaitility.await().during(LONG_ENOUGH).until(() -> !answers(pretending.transport(), ORDERS));
        }
    }
}
