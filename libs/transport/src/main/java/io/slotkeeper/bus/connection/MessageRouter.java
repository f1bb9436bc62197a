package io.slotkeeper.bus.connection;

import io.slotkeeper.bus.connection.ControlFrame.Kind;
import io.slotkeeper.core.codec.MalformedEncodingException;
import io.slotkeeper.core.protocol.AgentScope;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetSocket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Routes messages between the handlers of this process and the control connections to other processes.
 *
 * <p>Each end of a connection announces the addresses that it serves, when it connects and whenever they change. If two
 * processes have two connections between them, the newest one is used.
 *
 * <p>The state is confined to one Vert.x context. Public methods may be called from any thread.
 */
final class MessageRouter implements MessageTransport {
    private static final Logger LOG = LoggerFactory.getLogger(MessageRouter.class);
    private static final int MAX_FRAME_BYTES = 16 * 1024 * 1024;

    private final Context context;
    private final String processId;
    private final Map<String, MessageHandler> handlers = new HashMap<>();
    private final List<ControlConnection> connections = new ArrayList<>();
    /** The connections through which each address is reachable, newest last. */
    private final Map<String, List<ControlConnection>> routes = new HashMap<>();

    private final Map<String, Watcher> watchers = new HashMap<>();
    /** Creates the handler for each series and connection, by address. */
    private final Map<String, Function<Optional<AgentScope>, MessageHandler>> seriesHandlers = new HashMap<>();

    private final AtomicLong lastSeriesId = new AtomicLong();
    private long lastRequestId;
    /** The event loop thread of the context; null until the context has first run. */
    private volatile Thread thread;

    private record Watcher(Context context, Runnable arrived) {}

    /**
     * Creates a router without connections.
     *
     * @param processId the ID of this process, which is unique across processes and restarts
     */
    MessageRouter(Context context, String processId) {
        this.context = context;
        this.processId = processId;
        context.runOnContext(v -> thread = Thread.currentThread());
    }

    // --- local handlers -----------------------------------------------------------------------------------------

    @Override
    public Registration subscribe(String address, Consumer<byte[]> listener) {
        return register(address, MessageHandler.ofListener(callerContext(), listener));
    }

    @Override
    public void subscribeSeries(String address, Function<Optional<AgentScope>, Consumer<byte[]>> listeners) {
        Context callerContext = callerContext();
        onContext(() ->
                seriesHandlers.put(address, scope -> MessageHandler.ofListener(callerContext, listeners.apply(scope))));
        subscribe(Series.deltaMarker(address), nothing -> {});
        subscribe(address, listeners.apply(Optional.empty()));
    }

    @Override
    public Registration handleRequests(String address, Function<byte[], Future<byte[]>> handler) {
        return register(address, new MessageHandler(callerContext(), handler));
    }

    private Context callerContext() {
        return Objects.requireNonNullElse(Vertx.currentContext(), context);
    }

    private Registration register(String address, MessageHandler localHandler) {
        onContext(() -> {
            handlers.put(address, localHandler);
            broadcast(ControlFrame.withoutBody(Kind.SERVES, address));
        });
        return () -> onContext(() -> {
            if (handlers.remove(address, localHandler)) {
                broadcast(ControlFrame.withoutBody(Kind.SERVES_NO, address));
            }
        });
    }

    @Override
    public void onReachable(String address, Runnable arrived) {
        Watcher watcher = new Watcher(callerContext(), arrived);
        onContext(() -> {
            watchers.put(address, watcher);
            if (routes.containsKey(address)) {
                arrived(address);
            }
        });
    }

    private void arrived(String address) {
        Watcher watcher = watchers.get(address);
        if (watcher != null) {
            watcher.context().runOnContext(v -> watcher.arrived().run());
        }
    }

    private void broadcast(ControlFrame frame) {
        connections.forEach(connection -> connection.write(frame));
    }

    // --- messages and requests ----------------------------------------------------------------------------------

    @Override
    public void send(String address, byte[] message) {
        onContext(() -> {
            deliverLocally(address, () -> message);
            Collection<ControlConnection> remote = connectionsTo(address);
            if (!remote.isEmpty()) {
                byte[] encoded = new ControlFrame(Kind.MESSAGE, 0, address, message).encode();
                remote.forEach(connection -> connection.writeOrDrop(encoded));
            }
        });
    }

    void deliverLocally(String address, Supplier<byte[]> message) {
        MessageHandler local = handlers.get(address);
        if (local != null) {
            local.deliver(message.get());
        }
    }

    @Override
    public Series series(String address) {
        return new Series(this, address, lastSeriesId.incrementAndGet());
    }

    @Override
    public Future<byte[]> request(String address, byte[] question, long timeoutMillis) {
        Context callerContext = Vertx.currentContext();
        Promise<byte[]> promise = Promise.promise();
        onContext(() -> routeRequest(address, question, timeoutMillis).onComplete(result -> {
            if (callerContext == null || callerContext.equals(context)) {
                promise.handle(result);
            } else {
                callerContext.runOnContext(v -> promise.handle(result));
            }
        }));
        return promise.future();
    }

    private Future<byte[]> routeRequest(String address, byte[] question, long timeoutMillis) {
        MessageHandler local = handlers.get(address);
        if (local != null) {
            return withTimeout(serve(local, question), timeoutMillis);
        }
        ControlConnection connection = selectConnection(address).orElse(null);
        if (connection == null) {
            return Future.failedFuture(new RequestFailedException("no connected process serves " + address, false));
        }
        long number = ++lastRequestId;
        Promise<byte[]> answer = Promise.promise();
        connection.sendRequest(new ControlFrame(Kind.QUESTION, number, address, question), answer);
        return withTimeout(answer.future(), timeoutMillis).onComplete(result -> connection.forgetRequest(number));
    }

    /**
     * Selects the connection for a request: the newest one, preferring those that are not silent. A process that served
     * the address earlier may have died without closing its connection.
     */
    private Optional<ControlConnection> selectConnection(String address) {
        List<ControlConnection> all = List.copyOf(connectionsTo(address)).reversed();
        return all.stream()
                .filter(connection -> !connection.isSilent())
                .findFirst()
                .or(() -> all.stream().findFirst());
    }

    private Future<byte[]> withTimeout(Future<byte[]> answer, long timeoutMillis) {
        return TimeLimit.within(context.owner(), timeoutMillis, answer)
                .recover(failure -> Future.failedFuture(
                        failure instanceof TimeoutException
                                ? new RequestFailedException("no answer within " + timeoutMillis + " ms", true)
                                : failure));
    }

    /** Returns one connection to each process that serves the address. */
    Collection<ControlConnection> connectionsTo(String address) {
        List<ControlConnection> known = routes.getOrDefault(address, List.of());
        if (known.size() < 2) {
            return known;
        }
        Map<String, ControlConnection> newest = new LinkedHashMap<>();
        known.forEach(connection -> newest.put(connection.processId(), connection));
        return newest.values();
    }

    /** Runs a local handler on the handler's context. The future completes on the router's context. */
    private Future<byte[]> serve(MessageHandler localHandler, byte[] message) {
        Promise<byte[]> promise = Promise.promise();
        localHandler
                .context()
                .runOnContext(v -> Future.succeededFuture(message)
                        .compose(localHandler.function())
                        .onComplete(result -> onContext(() -> promise.handle(result))));
        return promise.future();
    }

    // --- connections --------------------------------------------------------------------------------------------

    /**
     * Adds a newly opened connection. Must be called on the router's context.
     *
     * @param permissions the permissions of the remote process
     * @param idleTimeoutTicks the number of ticks without a received frame after which the connection is closed
     * @param onGreeting called once with the ID of the remote process, which may be this process; returns whether to
     *     keep the connection
     * @param onClosed called when the connection has closed, even if no greeting ever arrived
     */
    void addConnection(
            NetSocket socket,
            RemotePermissions permissions,
            int idleTimeoutTicks,
            Predicate<String> onGreeting,
            Runnable onClosed) {
        ControlConnection connection = new ControlConnection(context, socket, permissions, idleTimeoutTicks);
        connections.add(connection);
        socket.closeHandler(v -> {
            onDisconnected(connection);
            onClosed.run();
        });
        socket.exceptionHandler(e -> LOG.debug("The connection to {} failed: {}", connection, e.getMessage()));
        Framing.read(socket, MAX_FRAME_BYTES, bytes -> onReceived(connection, bytes, onGreeting));
        connection.write(new ControlFrame(Kind.GREETING, 0, processId, ControlFrame.FORMAT));
        handlers.keySet().forEach(address -> connection.write(ControlFrame.withoutBody(Kind.SERVES, address)));
    }

    private void onReceived(ControlConnection connection, byte[] bytes, Predicate<String> onGreeting) {
        if (connection.isClosing()) {
            return;
        }
        connection.onReceived();
        try {
            ControlFrame frame = ControlFrame.decode(bytes);
            if (!connection.processId().isEmpty()) {
                if (connection.checkPermitted(frame)) {
                    onReceived(connection, frame);
                }
            } else if (frame.kind() != Kind.GREETING || !Arrays.equals(frame.body(), ControlFrame.FORMAT)) {
                LOG.warn(
                        "{} uses an incompatible protocol; agents and coordinators must be at most one release apart",
                        connection);
                connection.close();
            } else if (!onGreeting.test(frame.address())) {
                connection.close();
            } else {
                connection.onGreeting(frame.address());
            }
        } catch (MalformedEncodingException e) {
            LOG.warn("Closing the connection to {}, which sent a malformed message: {}", connection, e.getMessage());
            connection.close();
        }
    }

    private void onReceived(ControlConnection connection, ControlFrame frame) {
        switch (frame.kind()) {
            case SERVES -> addRoute(connection, frame.address());
            case SERVES_NO -> {
                connection.servedAddresses().remove(frame.address());
                removeRoute(frame.address(), connection);
            }
            case MESSAGE -> {
                MessageHandler local = handlers.get(frame.address());
                var ofSeries = frame.number() == 0 ? null : seriesHandlers.get(frame.address());
                if (local != null) {
                    (ofSeries == null ? local : connection.handlerOf(frame.number(), ofSeries)).deliver(frame.body());
                }
            }
            case QUESTION -> question(connection, frame);
            case ANSWER, FAILURE, NO_HANDLER -> connection.onReply(frame);
            case GREETING, ALIVE -> {
                // These frames only show that the connection is alive.
            }
        }
    }

    private void addRoute(ControlConnection connection, String address) {
        if (connection.servedAddresses().add(address)) {
            List<ControlConnection> known = routes.computeIfAbsent(address, a -> new ArrayList<>());
            boolean first = known.stream()
                    .noneMatch(other -> other.processId().equals(connection.processId()) && !other.isSilent());
            known.add(connection);
            if (first) {
                arrived(address);
            }
        }
    }

    private void question(ControlConnection connection, ControlFrame frame) {
        MessageHandler local = handlers.get(frame.address());
        if (local == null) {
            connection.write(ControlFrame.noHandler(frame.number()));
            return;
        }
        serve(local, frame.body())
                .onSuccess(answer -> connection.write(ControlFrame.reply(Kind.ANSWER, frame.number(), answer)))
                .onFailure(failure ->
                        connection.write(ControlFrame.failure(frame.number(), String.valueOf(failure.getMessage()))));
    }

    private void onDisconnected(ControlConnection connection) {
        connections.remove(connection);
        connection.servedAddresses().forEach(address -> removeRoute(address, connection));
        connection.onClosed();
    }

    private void removeRoute(String address, ControlConnection connection) {
        routes.computeIfPresent(address, (a, known) -> known.remove(connection) && known.isEmpty() ? null : known);
    }

    /** Removes all handlers and closes all connections. Must be called on the router's context. */
    void close() {
        handlers.clear();
        List.copyOf(connections).forEach(ControlConnection::close);
    }

    /** Sends keepalives and closes idle connections. Must be called periodically on the router's context. */
    void tick() {
        List.copyOf(connections).forEach(ControlConnection::tick);
    }

    /**
     * Runs a task on the router's event loop. If the caller is already on that event loop, even on another context, the
     * task runs immediately: a command must not wait for the end of the current turn.
     */
    void onContext(Runnable work) {
        if (context.equals(Vertx.currentContext()) || Thread.currentThread().equals(thread)) {
            work.run();
        } else {
            context.runOnContext(v -> work.run());
        }
    }

    /** A local handler for one address, and the Vert.x context on which it runs. */
    record MessageHandler(Context context, Function<byte[], Future<byte[]>> function) {
        private static final byte[] NO_REPLY = {};

        static MessageHandler ofListener(Context context, Consumer<byte[]> listener) {
            return new MessageHandler(context, message -> {
                listener.accept(message);
                return Future.succeededFuture(NO_REPLY);
            });
        }

        /** Delivers a one-way message. No reply is expected, so the caller's context is not woken again. */
        void deliver(byte[] message) {
            context.runOnContext(v -> Future.succeededFuture(message)
                    .compose(function)
                    .onFailure(e -> LOG.error("A message handler failed", e)));
        }
    }
}
