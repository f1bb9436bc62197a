package io.slotkeeper.coordinator.api;

import io.slotkeeper.bus.access.Access;
import io.slotkeeper.bus.access.Role;
import io.slotkeeper.coordinator.publish.SlotMapPublisher;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.ext.bridge.BridgeEventType;
import io.vertx.ext.bridge.BridgeOptions;
import io.vertx.ext.bridge.PermittedOptions;
import io.vertx.ext.eventbus.bridge.tcp.BridgeEvent;
import io.vertx.ext.eventbus.bridge.tcp.TcpEventBusBridge;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * Exposes the public event-bus addresses over TCP, so that programs in any language can use them. Internal addresses
 * are not exposed.
 */
public final class TcpBridge {
    private static final List<String> PUBLISHED = List.of(SlotMapPublisher.ADDRESS, EventBusApi.OPERATION_PROGRESS);

    private final TcpEventBusBridge bridge;
    private final Runnable stopListening;

    private TcpBridge(TcpEventBusBridge bridge, Runnable stopListening) {
        this.bridge = bridge;
        this.stopListening = stopListening;
    }

    /**
     * Starts listening.
     *
     * @param host the address to bind to
     * @param port 1 to 65535
     * @param access authentication and TLS settings; frames carry their token in the header {@code authorization}
     * @param publisher without a leader, a ping with {@code requireLeader} is rejected. When a part of the map is
     *     withheld, its subscribers are disconnected
     * @return a future that fails with an {@link IOException} if the port cannot be bound; the message names the port
     *     and the remedy
     */
    public static Future<TcpBridge> start(
            Vertx vertx, String host, int port, Access access, SlotMapPublisher publisher) {
        BridgeOptions permitted = new BridgeOptions();
        EventBusApi.REQUESTS.forEach(
                address -> permitted.addInboundPermitted(new PermittedOptions().setAddress(address)));
        PUBLISHED.forEach(address -> permitted.addOutboundPermitted(new PermittedOptions().setAddress(address)));
        NetServerOptions server = new NetServerOptions();
        access.secure(server);
        Set<NetSocket> subscribers = ConcurrentHashMap.newKeySet();
        return TcpEventBusBridge.create(vertx, permitted, server, event -> {
                    boolean allowed = isAllowed(event, access, publisher::hasLeaderContact);
                    event.complete(
                            allowed && (!subscribesToMap(event) || admit(event.socket(), subscribers, publisher)));
                })
                .listen(port, host)
                .map(bridge -> new TcpBridge(
                        bridge, publisher.addWithholdListener(() -> subscribers.forEach(NetSocket::close))))
                .recover(e -> HttpApi.cannotListen(host, port, "--bridge-port", e));
    }

    private static boolean subscribesToMap(BridgeEvent event) {
        return event.type() == BridgeEventType.REGISTER
                && SlotMapPublisher.ADDRESS.equals(event.getRawMessage().getValue("address"));
    }

    private static boolean admit(NetSocket socket, Set<NetSocket> subscribers, SlotMapPublisher publisher) {
        subscribers.add(socket);
        socket.closeHandler(closed -> subscribers.remove(socket));
        return publisher.standing().servesMap();
    }

    private static boolean isAllowed(BridgeEvent event, Access access, BooleanSupplier hasLeader) {
        return switch (event.type()) {
            case SEND, PUBLISH, REGISTER -> {
                JsonObject frame = event.getRawMessage();
                Optional<JsonObject> headers = Optional.ofNullable(frame.getJsonObject("headers"));
                Optional<String> authorization = headers.map(all -> all.getString("authorization"));
                // Remove the token, because the rest of the frame is sent over the event bus.
                headers.ifPresent(all -> all.remove("authorization"));
                Role needed = event.type() != BridgeEventType.REGISTER && EventBusApi.isMutating(frame)
                        ? Role.ADMIN
                        : Role.READ;
                Caller caller = Caller.of(
                        access.grantOf(authorization),
                        "event bus bridge",
                        event.socket().remoteAddress());
                boolean allowed = access.check(authorization, needed) == Access.Verdict.ALLOWED;
                if (needed == Role.ADMIN && allowed) {
                    // Header names ignore case on the event bus, so no header of the client may remain.
                    frame.put("headers", new JsonObject(new HashMap<>(caller.toHeaders())));
                } else if (needed == Role.ADMIN) {
                    caller.logRefusal(frame.getString("address", ""), ProblemCode.ADMIN_TOKEN_REQUIRED.name());
                }
                yield allowed;
            }
            case SOCKET_PING -> !event.getRawMessage().containsKey("requireLeader") || hasLeader.getAsBoolean();
            default -> true;
        };
    }

    /** Stops listening and closes the connections. */
    public Future<Void> close() {
        stopListening.run();
        return bridge.close();
    }
}
