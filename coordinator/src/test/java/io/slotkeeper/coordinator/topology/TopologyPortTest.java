package io.slotkeeper.coordinator.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.bus.access.AccessOptions;
import io.slotkeeper.coordinator.api.RunningApi;
import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.raftlog.NodeRecord.DownNodesChanged;
import io.slotkeeper.core.raftlog.NodeRecord.ExternalAddressChanged;
import io.slotkeeper.local.FreePorts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses plain sockets to test input that well-behaved clients never send. A {@code |} stands for CRLF. */
class TopologyPortTest {
    private final RunningApi api = RunningApi.formed();
    private final List<Socket> sockets = new ArrayList<>();
    private final int port = FreePorts.reserve();

    @TempDir
    Path dir;

    @AfterEach
    void close() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        api.close();
    }

    private TopologyOptions options(int outside, AccessOptions access) {
        return new TopologyOptions(port, outside, false, access, false, Optional.empty());
    }

    private boolean start(TopologyOptions options) {
        var sources = new TopologyPort.Sources(api.operations, api.publisher, new NoPeers(), "127.0.0.1");
        return RunningApi.await(TopologyPort.start(api.vertx, "127.0.0.1", options, sources))
                .isOpen();
    }

    private void startOpen() {
        assertThat(start(TopologyOptions.forPort(port))).isTrue();
    }

    private Socket connect() throws IOException {
        return connect(port);
    }

    private Socket connect(int at) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), at);
        socket.setSoTimeout(20_000);
        sockets.add(socket);
        return socket;
    }

    private static void send(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.replace("|", "\r\n").getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Reads until the input ends with the expected text, and returns all of it. */
    private static String readUntil(Socket socket, String end) throws IOException {
        InputStream in = socket.getInputStream();
        ByteArrayOutputStream read = new ByteArrayOutputStream();
        String text = "";
        while (!text.endsWith(end)) {
            int next = in.read();
            assertThat(next).as("the connection is open after '%s'", text).isNotNegative();
            read.write(next);
            text = read.toString(StandardCharsets.ISO_8859_1).replace("\r\n", "|");
        }
        return text;
    }

    @Test
    void answersArrayAndInlineCommandsSplitAnywhere() throws IOException {
        startOpen();
        Socket socket = connect();
        send(socket, "*2|$4|PI");
        send(socket, "NG|$1|a|PING||  ping   b|*1|$4|PING|");
        assertThat(readUntil(socket, "+PONG|$1|b|+PONG|")).isEqualTo("$1|a|+PONG|$1|b|+PONG|");
    }

    /** A cluster client that does not know the slot's owner may send a value of any size to this port. */
    @Test
    void doesNotBufferLongValues() throws IOException {
        startOpen();
        Socket socket = connect();
        String megabyte = "x".repeat(1 << 20);
        send(socket, "*3|$3|SET|$3|foo|$" + (40L << 20) + "|");
        for (int i = 0; i < 40; i++) {
            send(socket, megabyte);
        }
        send(socket, "|PING|");
        assertThat(readUntil(socket, "+PONG|")).isEqualTo("-MOVED 12182 127.0.0.1:7004|+PONG|");
    }

    @ParameterizedTest
    @ValueSource(strings = {"*1|GET|", "*1|$-7|", "*3000000000|", "*1|$5x|"})
    void garbageEndsTheConnectionWithAReason(String garbage) throws IOException {
        startOpen();
        Socket socket = connect();
        send(socket, garbage);
        assertThat(readUntil(socket, "|")).startsWith("-ERR Protocol error: ");
        assertThat(socket.getInputStream().read()).isNegative();
    }

    @Test
    void anOversizedInlineCommandIsRejected() throws IOException {
        startOpen();
        Socket socket = connect();
        send(socket, "y".repeat(9000));
        assertThat(readUntil(socket, "|")).isEqualTo("-ERR Protocol error: too big inline request|");
    }

    @Test
    void inputAfterAProtocolErrorIsIgnored() throws IOException {
        startOpen();
        Socket socket = connect();
        ByteArrayOutputStream answers = new ByteArrayOutputStream();
        try {
            send(socket, "y".repeat(1 << 20));
            socket.getInputStream().transferTo(answers);
        } catch (IOException e) {
            // The server closed the connection with most of the line unread.
        }
        assertThat(answers.toString(StandardCharsets.US_ASCII).lines()).hasSizeLessThan(2);
    }

    /** A client that keeps sending requests without reading the replies must not exhaust the coordinator's memory. */
    @Test
    void appliesBackpressureToAClientThatDoesNotRead() throws IOException {
        startOpen();
        Socket nonReader = connect();
        byte[] requests = "*2\r\n$7\r\nCLUSTER\r\n$5\r\nSLOTS\r\n".repeat(1000).getBytes(StandardCharsets.US_ASCII);
        AtomicInteger sent = new AtomicInteger();
        Thread sender = new Thread(() -> {
            try {
                while (sent.incrementAndGet() < 5000) {
                    nonReader.getOutputStream().write(requests);
                }
            } catch (IOException e) {
                // The socket is closed at the end of the test.
            }
        });
        sender.start();
        AtomicInteger before = new AtomicInteger();
        Awaitility.await().pollInterval(Duration.ofMillis(500)).until(() -> before.getAndSet(sent.get()) == sent.get());
        assertThat(sent).as("the coordinator has stopped reading requests").hasValueLessThan(5000);
        Socket other = connect();
        send(other, "PING|");
        assertThat(readUntil(other, "|")).isEqualTo("+PONG|");
    }

    @Test
    void subscribersAreNotifiedOfANewPrimary() throws IOException {
        startOpen();
        Socket socket = connect();
        send(socket, "SUBSCRIBE +switch-master|");
        readUntil(socket, ":1|");
        api.operations.move("a1", 7100);
        assertThat(readUntil(socket, "7100|"))
                .isEqualTo("*3|$7|message|$14|+switch-master|$32|s1 127.0.0.1 7000 127.0.0.1 7100|");
    }

    @Test
    void externalClientsHaveTheirOwnPort() throws IOException {
        int outsidePort = FreePorts.reserve();
        start(options(outsidePort, AccessOptions.OPEN));
        api.operations.apply(new ExternalAddressChanged("a1", Optional.of(new Address("redis.example", 31_000)), 1));
        Socket inside = connect();
        send(inside, "GET bar|");
        assertThat(readUntil(inside, "|")).isEqualTo("-MOVED 5061 127.0.0.1:7000|");
        Socket outside = connect(outsidePort);
        send(outside, "GET bar|");
        assertThat(readUntil(outside, "|")).isEqualTo("-MOVED 5061 redis.example:31000|");
        assertThat(api.get("/v1/slots").body()).contains("\"outside\":{\"host\":\"redis.example\",\"port\":31000}");
    }

    @Test
    void requiresOneOfThePasswords() throws IOException {
        Path secrets = Files.createDirectory(dir.resolve("secrets"));
        // Some editors save a file with a byte-order mark and trailing whitespace.
        Files.writeString(secrets.resolve("password"), "\uFEFFnew é \r\n");
        Files.writeString(secrets.resolve("also-accepted"), "old");
        Files.writeString(secrets.resolve(".hidden"), "hidden");
        start(options(0, new AccessOptions(Optional.empty(), Optional.empty(), Optional.of(secrets), false)));
        Socket socket = connect();
        send(socket, "CLUSTER SLOTS|AUTH hidden|AUTH old|PING|*3|$4|AUTH|$3|app|$6|new Ã©|");
        assertThat(readUntil(socket, "+PONG|+OK|"))
                .startsWith("-NOAUTH Authentication required.|-WRONGPASS ")
                .endsWith("|+OK|+PONG|+OK|");
    }

    @Test
    void acceptsAnApiTokenIfNoPasswordsAreConfigured() throws IOException {
        Path tokens = Files.writeString(dir.resolve("tokens"), "read 0123456789abcdef0123\n");
        start(options(0, new AccessOptions(Optional.of(tokens), Optional.empty())));
        Socket socket = connect();
        send(socket, "PING|AUTH 0123456789abcdef0123|PING|");
        assertThat(readUntil(socket, "+PONG|")).isEqualTo("-NOAUTH Authentication required.|+OK|+PONG|");
    }

    @Test
    void aFailoverNeedsAnAdminTokenIfTheApiHasTokens() throws IOException {
        Path tokens = Files.writeString(dir.resolve("tokens"), "read read-456789abcdef\nadmin admin-56789abcdef\n");
        Path passwords = Files.writeString(dir.resolve("passwords"), "secret");
        start(options(0, new AccessOptions(Optional.empty(), Optional.empty(), Optional.of(passwords), false))
                .withApiAccess(new AccessOptions(Optional.of(tokens), Optional.empty())));
        Socket socket = connect();

        send(socket, "SENTINEL FAILOVER s1|AUTH read-456789abcdef|AUTH secret|SENTINEL FAILOVER s1|GET bar|");
        assertThat(readUntil(socket, ":7000|")).containsSubsequence("-NOAUTH ", "|-WRONGPASS ", "|+OK|-NOPERM ");

        send(socket, "AUTH admin-56789abcdef|SENTINEL FAILOVER s1|PING|");
        assertThat(readUntil(socket, "+PONG|")).isEqualTo("+OK|+OK|+PONG|");
        assertThat(api.operations.state().map().shard("s1").orElseThrow().epoch())
                .isEqualTo(2);
    }

    @Test
    void withoutTokensOnlyTheInsidePortAllowsAFailover() throws IOException {
        int outsidePort = FreePorts.reserve();
        start(options(outsidePort, AccessOptions.OPEN).withApiAccess(AccessOptions.OPEN));
        Socket outside = connect(outsidePort);
        send(outside, "SENTINEL FAILOVER s1|");
        assertThat(readUntil(outside, "|")).startsWith("-NOPERM ");

        Socket inside = connect();
        send(inside, "SENTINEL FAILOVER s1|");
        assertThat(readUntil(inside, "|")).isEqualTo("+OK|");
    }

    @Test
    void subscribersAreNotifiedWhenTheSlotMapMarksANode() throws IOException {
        startOpen();
        Socket socket = connect();
        send(socket, "PSUBSCRIBE ?sdown|");
        readUntil(socket, ":1|");
        Node replica = api.operations
                .state()
                .map()
                .shard("s1")
                .orElseThrow()
                .replicas()
                .get(0);

        api.operations.apply(new DownNodesChanged("s1", List.of(replica.id())));
        assertThat(readUntil(socket, "7000|")).contains("|+sdown|", "|slave 127.0.0.1:7001 ");

        api.operations.apply(new DownNodesChanged("s1", List.of()));
        assertThat(readUntil(socket, "7000|")).contains("|-sdown|");
    }

    @Test
    void aPortInUseIsAnErrorOnlyIfItWasConfiguredExplicitly() throws IOException {
        try (ServerSocket taken = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            assertThat(start(new TopologyOptions(
                            taken.getLocalPort(), 0, true, AccessOptions.OPEN, false, Optional.empty())))
                    .isFalse();
            assertThatThrownBy(() -> start(TopologyOptions.forPort(port)))
                    .rootCause()
                    .hasMessageContaining("in use");
        }
        assertThat(start(TopologyOptions.forPort(0))).isFalse();
    }
}
