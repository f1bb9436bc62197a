package io.slotkeeper.coordinator.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.bus.access.Access;
import io.slotkeeper.bus.access.AccessOptions;
import io.slotkeeper.core.overview.MapStanding;
import io.slotkeeper.local.FreePorts;
import io.vertx.core.json.JsonObject;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the TCP bridge with a plain socket. Each frame is a four-byte length followed by JSON. */
class TcpBridgeTest {
    private final RunningApi api = RunningApi.formed();
    private final EventBusApi bus = new EventBusApi(api.vertx, true, api.operations, api.publisher);
    private TcpBridge bridge;
    private int port;
    private Socket socket;

    @BeforeEach
    void connect() throws IOException {
        RunningApi.await(bus.start());
        port = FreePorts.reserve();
        bridge = RunningApi.await(TcpBridge.start(api.vertx, "127.0.0.1", port, api.access, api.publisher));
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(10_000);
    }

    @AfterEach
    void close() throws IOException {
        socket.close();
        RunningApi.await(bridge.close());
        api.close();
    }

    @Test
    void aClientInAnyLanguageSwitchesOver() throws IOException {
        send(request(
                "slotkeeper.switchover", new JsonObject().put("shard", "s2").put("to", "a4")));
        JsonObject reply = read();
        assertThat(reply.getString("type")).isEqualTo("message");
        assertThat(reply.getString("address")).isEqualTo("r1");
        assertThat(reply.getJsonObject("body").getJsonObject("primary").getInteger("port"))
                .isEqualTo(7003);
    }

    @Test
    void aRefusalArrivesWithItsCode() throws IOException {
        send(request("slotkeeper.switchover", new JsonObject().put("shard", "s9")));
        JsonObject reply = read();
        assertThat(reply.getString("type")).isEqualTo("err");
        assertThat(reply.getInteger("failureCode")).isEqualTo(404);
        assertThat(reply.getString("message")).startsWith("UNKNOWN_SHARD: ");
    }

    @Test
    void badInputIsRefusedWithItsCode() throws IOException {
        send(request("slotkeeper.failover", new JsonObject().put("shard", "s1").put("when", "now")));
        assertThat(read().getString("message")).startsWith("UNKNOWN_FIELD: field 'when'");
        send(request("slotkeeper.failover", new JsonObject().put("shard", "s1").put("to", "a1")));
        assertThat(read().getString("message")).startsWith("ALREADY_PRIMARY: ");
        send(request("slotkeeper.failover", new JsonObject()));
        assertThat(read().getString("message")).startsWith("INVALID_REQUEST: field shard is missing");
        send(request("slotkeeper.failover", new JsonObject().put("shard", "x".repeat(HttpRoutes.MAX_BODY_BYTES))));
        assertThat(read().getString("message")).startsWith("BODY_TOO_LARGE: ");
    }

    @Test
    void framesArriveAfterRegistering() throws IOException {
        send(new JsonObject().put("type", "register").put("address", "slotkeeper.slots"));
        send(new JsonObject().put("type", "ping"));
        assertThat(read().getString("type")).isEqualTo("pong");
        long version = api.operations.change();
        JsonObject message = read();
        assertThat(message.getString("address")).isEqualTo("slotkeeper.slots");
        assertThat(message.getJsonObject("body").getLong("version")).isEqualTo(version);
    }

    @Test
    void aPingCanRequireALeader() throws IOException {
        JsonObject probe = new JsonObject().put("type", "ping").put("requireLeader", true);
        send(probe);
        assertThat(read().getString("type")).isEqualTo("pong");
        api.publisher.setLeaderContact(false);
        send(probe);
        assertThat(read().getString("type")).isEqualTo("err");
        send(new JsonObject().put("type", "ping"));
        assertThat(read().getString("type")).isEqualTo("pong");
    }

    @Test
    void aWithheldMapIsRefusedAndItsSubscribersAreDisconnected() throws IOException {
        JsonObject register = new JsonObject().put("type", "register").put("address", "slotkeeper.slots");
        send(register);
        send(new JsonObject().put("type", "ping"));
        assertThat(read().getString("type")).isEqualTo("pong");

        api.publisher.setStanding(new MapStanding(Set.of("s1"), Set.of(), false, false));

        assertThat(socket.getInputStream().read()).isEqualTo(-1);
        socket.close();
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(10_000);
        send(request("slotkeeper.slots.get", new JsonObject()));
        assertThat(read().getString("message")).startsWith("NOT_READY: ");
        send(register);
        assertThat(read().getString("type")).isEqualTo("err");
    }

    @Test
    void everyPublicRequestIsOpen() throws IOException {
        for (String address : EventBusApi.REQUESTS) {
            send(request(address, new JsonObject().put("no such field", 1)));
            assertThat(read().getString("message")).as(address).isNotEqualTo("access_denied");
        }
        send(new JsonObject().put("type", "register").put("address", "slotkeeper.operations.progress"));
        send(new JsonObject().put("type", "ping"));
        assertThat(read().getString("type")).isEqualTo("pong");
    }

    @Test
    void otherAddressesAreClosed() throws IOException {
        send(request("slotkeeper.internal.reports", new JsonObject()));
        assertThat(read().getString("message")).isEqualTo("access_denied");
        send(new JsonObject().put("type", "register").put("address", "slotkeeper.internal.reports"));
        assertThat(read().getString("message")).isEqualTo("access_denied");
        send(new JsonObject()
                .put("type", "publish")
                .put("address", "slotkeeper.slots")
                .put("body", new JsonObject().put("version", 99)));
        assertThat(read().getString("message")).isEqualTo("access_denied");
    }

    @Test
    void framesNeedATokenIfTokensAreConfigured(@TempDir Path dir) throws IOException {
        String reader = "a-token-that-may-read";
        String admin = "a-token-that-may-change";
        Path tokens = Files.writeString(dir.resolve("tokens"), "read " + reader + "\nadmin " + admin + "\n");
        Access access =
                RunningApi.await(Access.open(api.vertx, new AccessOptions(Optional.of(tokens), Optional.empty())));
        int securedPort = FreePorts.reserve();
        TcpBridge other = RunningApi.await(TcpBridge.start(api.vertx, "127.0.0.1", securedPort, access, api.publisher));
        socket.close();
        socket = new Socket(InetAddress.getLoopbackAddress(), securedPort);
        JsonObject getSlots = request("slotkeeper.slots.get", new JsonObject());
        JsonObject change = request("slotkeeper.switchover", new JsonObject().put("shard", "s2"));
        JsonObject register = new JsonObject().put("type", "register").put("address", "slotkeeper.slots");
        for (JsonObject frame : List.of(getSlots, change, register)) {
            send(frame);
            assertThat(read().getString("message")).startsWith("blocked");
        }
        JsonObject readerHeaders = new JsonObject().put("authorization", "Bearer " + reader);
        send(getSlots.put("headers", readerHeaders));
        assertThat(read().getJsonObject("body").getString("type")).isEqualTo("snapshot");
        send(change.put("headers", readerHeaders));
        assertThat(read().getString("message")).startsWith("blocked");
        send(change.put("headers", new JsonObject().put("authorization", "Bearer " + admin)));
        assertThat(read().getString("type")).isEqualTo("message");
        send(register.put("headers", readerHeaders));
        send(new JsonObject().put("type", "ping"));
        assertThat(read().getString("type")).isEqualTo("pong");
        RunningApi.await(other.close());
        access.close();
    }

    @Test
    void garbageDoesNotAffectOtherClients() throws IOException {
        try (Socket other = new Socket(InetAddress.getLoopbackAddress(), port)) {
            other.getOutputStream().write("\0\0\0\4}{}{GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        }
        send(new JsonObject().put("type", "ping"));
        assertThat(read().getString("type")).isEqualTo("pong");
    }

    @Test
    void theErrorForAPortInUseNamesTheFlag() {
        assertThatThrownBy(() -> RunningApi.await(
                        TcpBridge.start(api.vertx, "127.0.0.1", api.http.port(), api.access, api.publisher)))
                .cause()
                .cause()
                .isInstanceOf(IOException.class)
                .hasMessageContaining("--bridge-port");
    }

    private static JsonObject request(String address, JsonObject body) {
        return new JsonObject()
                .put("type", "send")
                .put("address", address)
                .put("replyAddress", "r1")
                .put("body", body);
    }

    private void send(JsonObject frame) throws IOException {
        byte[] json = frame.encode().getBytes(StandardCharsets.UTF_8);
        DataOutputStream out = new DataOutputStream(socket.getOutputStream());
        out.writeInt(json.length);
        out.write(json);
        out.flush();
    }

    private JsonObject read() throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        byte[] json = new byte[in.readInt()];
        in.readFully(json);
        return new JsonObject(new String(json, StandardCharsets.UTF_8));
    }
}
