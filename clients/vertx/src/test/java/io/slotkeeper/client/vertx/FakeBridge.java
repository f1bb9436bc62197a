package io.slotkeeper.client.vertx;

import io.slotkeeper.client.vertx.BridgeConnection.BridgeFraming;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.NetSocket;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** A TCP bridge that answers pings and snapshot requests, and leaves all other requests to the test. */
final class FakeBridge {
    final BlockingQueue<JsonObject> requests = new LinkedBlockingQueue<>();
    volatile boolean hasLeader = true;
    volatile boolean silent;

    private final int version;
    private final int port;
    private volatile NetSocket socket;

    /** Starts listening. The snapshots of this bridge have the given version. */
    FakeBridge(Vertx vertx, int version) {
        this.version = version;
        this.port = vertx.createNetServer()
                .connectHandler(accepted -> {
                    socket = accepted;
                    accepted.handler(new BridgeFraming(this::onFrame, accepted::close));
                })
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
    }

    String address() {
        return "127.0.0.1:" + port;
    }

    void disconnect() {
        socket.close().await();
    }

    void send(JsonObject frame) {
        socket.write(BridgeFraming.encode(frame));
    }

    void deliver(String address, JsonObject body) {
        send(JsonObject.of("type", "message", "address", address, "body", body));
    }

    private void onFrame(JsonObject frame) {
        if (silent) {
            return;
        }
        String address = frame.getString("address", "");
        if (address.equals("slotkeeper.release") || (frame.containsKey("requireLeader") && !hasLeader)) {
            send(JsonObject.of("type", "err", "message", "blocked by bridgeEvent handler"));
        } else if (frame.getString("type").equals("ping")) {
            send(JsonObject.of("type", "pong"));
        } else if (address.equals("slotkeeper.slots.get")) {
            deliver(frame.getString("replyAddress"), JsonObject.of("version", version));
        } else if (frame.getString("type").equals("send")) {
            requests.add(frame);
        }
    }
}
