package io.slotkeeper.bus.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests connection managers that run on separate event loops and use real connections. */
class MessageTransportTest {
    private final List<Vertx> running = new ArrayList<>();
    private final Set<SocketAddress> coordinators = new CopyOnWriteArraySet<>();

    @AfterEach
    void close() {
        running.forEach(vertx -> vertx.close().await());
    }

    @Test
    void anAgentReportsToEveryCoordinatorAndReceivesCommandsFromEach() {
        MessageTransport c1 = coordinator();
        MessageTransport c2 = coordinator();
        BlockingQueue<String> received = new LinkedBlockingQueue<>();
        c1.subscribe("reports", message -> received.add("c1 " + text(message)));
        c2.subscribe("reports", message -> received.add("c2 " + text(message)));
        MessageTransport agent = agent();
        agent.handleRequests("a1", payload -> Future.succeededFuture(bytes(text(payload) + " done")));

        Awaitility.await().until(() -> {
            agent.send("reports", bytes("up"));
            return received.contains("c1 up") && received.contains("c2 up");
        });
        assertThat(request(c1, "a1", "promote")).isEqualTo("promote done");
        assertThat(request(c2, "a1", "fence")).isEqualTo("fence done");
    }

    @Test
    void messagesArriveOnceAlthoughBothCoordinatorsConnect() {
        MessageTransport c1 = coordinator();
        MessageTransport c2 = coordinator();
        List<String> received = new CopyOnWriteArrayList<>();
        c1.subscribe("c1", message -> received.add(text(message)));
        Awaitility.await().until(() -> {
            c2.send("c1", bytes("hello"));
            return !received.isEmpty();
        });
        received.clear();
        for (int i = 0; i < 100; i++) {
            c2.send("c1", bytes("m" + i));
        }
        Awaitility.await().until(() -> received.contains("m99"));
        assertThat(received.stream().filter(text -> text.startsWith("m")))
                .hasSize(100)
                .doesNotHaveDuplicates();
    }

    @Test
    void aLocalHandlerNeedsNoConnection() {
        MessageTransport alone = new ConnectionManager(vertx()).transport();
        alone.handleRequests("here", payload -> Future.succeededFuture(bytes("yes")));
        assertThat(request(alone, "here", "?")).isEqualTo("yes");
    }

    @Test
    void aRequestWithoutAHandlerFailsAsUndelivered() {
        MessageTransport c1 = coordinator();
        MessageTransport agent = agent();
        MessageTransport.Registration served = agent.handleRequests("a1", payload -> Future.succeededFuture(payload));
        Awaitility.await().ignoreExceptions().until(() -> request(c1, "a1", "x").equals("x"));
        served.cancel();
        Awaitility.await()
                .untilAsserted(() -> assertThatThrownBy(() -> request(c1, "a1", "x"))
                        .satisfies(failure -> assertThat(RequestFailedException.isUndelivered(failure))
                                .isTrue()));
    }

    @Test
    void aRemoteFailureIsReturnedToTheCaller() {
        MessageTransport c1 = coordinator();
        MessageTransport agent = agent();
        agent.handleRequests("fails", payload -> Future.failedFuture("no such node"));
        agent.handleRequests("throws", payload -> {
            throw new IllegalStateException("broken");
        });
        Awaitility.await().untilAsserted(() -> assertFails(c1, "fails", "no such node"));
        assertFails(c1, "throws", "broken");
    }

    private static void assertFails(MessageTransport transport, String address, String message) {
        assertThatThrownBy(() -> request(transport, address, "x"))
                .isInstanceOf(RequestFailedException.class)
                .hasMessage(message)
                .satisfies(failure -> assertThat(RequestFailedException.isUndelivered(failure))
                        .isFalse());
    }

    @Test
    void anUnansweredRequestFailsOnTimeoutOrDisconnect() {
        MessageTransport c1 = coordinator();
        Vertx dying = vertx();
        MessageTransport agent = agent(dying);
        agent.handleRequests("silent", payload -> Promise.<byte[]>promise().future());
        Awaitility.await()
                .untilAsserted(() -> assertThatThrownBy(() -> requestWithin(c1, "silent", "x", 50))
                        .hasMessage("no answer within 50 ms"));
        Future<byte[]> last = c1.request("silent", bytes("x"), 60_000);
        dying.close().await();
        assertThatThrownBy(() -> last.await(5, TimeUnit.SECONDS))
                .hasMessage("the connection closed before the reply arrived")
                .satisfies(failure -> assertThat(RequestFailedException.isUndelivered(failure))
                        .isFalse());
    }

    @Test
    void anAgentReconnectsToARestartedCoordinator() {
        Vertx first = vertx();
        int port = listen(new ConnectionManager(first), 0);
        MessageTransport agent = agent();
        agent.handleRequests("a1", payload -> Future.succeededFuture(bytes("here")));
        first.close().await();

        ConnectionManager again = new ConnectionManager(vertx());
        assertThat(listen(again, port)).isEqualTo(port);
        Awaitility.await()
                .atMost(Duration.ofSeconds(5))
                .ignoreExceptions()
                .until(() -> request(again.transport(), "a1", "?").equals("here"));
    }

    @Test
    void aReturningPeerIsAnnouncedOncePerRestart() {
        MessageTransport watching = coordinator();
        List<String> arrived = new CopyOnWriteArrayList<>();
        watching.onReachable("c2", () -> arrived.add("c2"));
        for (int start = 1; start <= 2; start++) {
            Vertx vertx = vertx();
            ConnectionManager c2 = new ConnectionManager(vertx);
            listen(c2, 0);
            c2.dial(() -> coordinators);
            c2.transport().handleRequests("c2", Future::succeededFuture);
            int starts = start;
            Awaitility.await().until(() -> arrived.size() == starts);
            Awaitility.await()
                    .ignoreExceptions()
                    .until(() -> request(watching, "c2", "x").equals("x"));
            vertx.close().await();
        }
        assertThat(arrived).hasSize(2);
    }

    @Test
    void aSilentConnectionIsClosedAndReopened() throws Exception {
        BlockingQueue<NetSocket> dialled = new LinkedBlockingQueue<>();
        NetServer unresponsive = vertx().createNetServer()
                .connectHandler(dialled::add)
                .listen(0, "127.0.0.1")
                .await();
        coordinators.add(SocketAddress.inetSocketAddress(unresponsive.actualPort(), "127.0.0.1"));
        agent();
        assertThat(dialled.poll(5, TimeUnit.SECONDS)).isNotNull();
        assertThat(dialled.poll(10, TimeUnit.SECONDS)).as("second attempt").isNotNull();
    }

    @Test
    void aServerWithAnotherProtocolIsIgnored() {
        NetServer other = vertx().createNetServer()
                .connectHandler(socket -> socket.write("-ERR unknown command\r\n"))
                .listen(0, "127.0.0.1")
                .await();
        coordinators.add(SocketAddress.inetSocketAddress(other.actualPort(), "127.0.0.1"));
        MessageTransport c1 = coordinator();
        agent().handleRequests("a1", payload -> Future.succeededFuture(payload));
        Awaitility.await().ignoreExceptions().until(() -> request(c1, "a1", "x").equals("x"));
    }

    private Vertx vertx() {
        Vertx vertx = Vertx.vertx();
        running.add(vertx);
        return vertx;
    }

    private MessageTransport coordinator() {
        ConnectionManager manager = new ConnectionManager(vertx());
        listen(manager, 0);
        manager.dial(() -> coordinators);
        return manager.transport();
    }

    private int listen(ConnectionManager manager, int requestedPort) {
        int port = manager.listen("127.0.0.1", requestedPort).await();
        coordinators.add(SocketAddress.inetSocketAddress(port, "127.0.0.1"));
        return port;
    }

    private MessageTransport agent() {
        return agent(vertx());
    }

    private MessageTransport agent(Vertx vertx) {
        ConnectionManager manager = new ConnectionManager(vertx);
        manager.dial(() -> coordinators);
        return manager.transport();
    }

    private static String request(MessageTransport transport, String address, String payload) {
        return requestWithin(transport, address, payload, 1_000);
    }

    private static String requestWithin(
            MessageTransport transport, String address, String payload, long timeoutMillis) {
        return text(transport.request(address, bytes(payload), timeoutMillis).await());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
