package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeSockets;
import io.slotkeeper.agent.node.RedisAddress;
import io.slotkeeper.agent.node.SideConnection;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.resp.RespWriter;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Opens and keeps alive the connections of one {@link SlotCopy}, and owns the monitors that run on them. Runs on the
 * agent's event loop.
 */
final class CopyConnections {
    private static final String SOURCE_CONNECTION_NAME = "slotkeeper-source";
    private static final Buffer PING = RawCommands.bufferOf(new RespWriter().command("PING"));

    private final Vertx vertx;
    private final AgentOptions options;
    private final NodeCommands node;
    private final SlotCommand.CopySlots command;
    private final NodeSockets sockets;
    private final Consumer<byte[]> onSideEffect;
    private final SideConnection targetQueries;
    private final KeyInspector inspector;
    private final Consumer<String> onFailure;
    private Optional<SideEffectTracker> sideEffects = Optional.empty();
    private Optional<TargetKeyLossCheck> keyLossCheck = Optional.empty();
    /** Connections that may stay idle for a long time and need a keepalive. */
    private final List<NetSocket> idleConnections = new ArrayList<>();

    /** The logged-in connections that list the keys, read them from the source, and write them to the target. */
    record Streams(NetSocket lists, NetSocket source, NetSocket target) {}

    CopyConnections(
            Vertx vertx,
            AgentOptions options,
            NodeCommands node,
            SlotCommand.CopySlots command,
            Consumer<byte[]> onSideEffect,
            Runnable onKeysInspected,
            Consumer<String> onFailure) {
        this.vertx = vertx;
        this.options = options;
        this.node = node;
        this.command = command;
        this.onSideEffect = onSideEffect;
        this.onFailure = onFailure;
        this.sockets = new NodeSockets(vertx, options.tls());
        this.targetQueries = new SideConnection(vertx, options, targetAddress());
        this.inspector = new KeyInspector(node, targetQueries, command.evictions(), onKeysInspected, onFailure);
    }

    private RedisAddress targetAddress() {
        return RedisAddress.tcp(command.target().host(), command.target().port());
    }

    /** Opens another connection to the source. It is closed together with the others. */
    Future<NetSocket> connectToSource() {
        return sockets.connect(options.redis());
    }

    /** Starts the monitors, and then opens the connections that carry the keys. */
    Future<Streams> open() {
        RedisAddress to = targetAddress();
        return SideEffectTracker.isNeeded(node)
                .compose(possible -> possible ? trackSideEffects() : Future.succeededFuture())
                .compose(tracker -> sockets.connect(to))
                .compose(watch -> {
                    idleConnections.add(watch);
                    return FlushDetector.start(watch, options.credentials(), onFailure);
                })
                .compose(watching -> inspector.open())
                .compose(watching -> Future.all(
                        sockets.connect(options.redis()), sockets.connect(options.redis()), sockets.connect(to)))
                .compose(all -> logIn(all.resultAt(0), all.resultAt(1), all.resultAt(2)));
    }

    private Future<Void> trackSideEffects() {
        return sockets.connect(options.redis())
                .compose(socket -> SideEffectTracker.start(socket, options.credentials(), onSideEffect, onFailure))
                .onSuccess(tracker -> sideEffects = Optional.of(tracker))
                .mapEmpty();
    }

    /**
     * Logs in and names the connections. The target's agent uses the name to close the connection of an abandoned copy.
     */
    private Future<Streams> logIn(NetSocket lists, NetSocket source, NetSocket target) {
        return RawCommands.logInToSource(lists, options.credentials(), "CLIENT", "SETNAME", SOURCE_CONNECTION_NAME)
                .compose(in -> RawCommands.logInToSource(
                        source, options.credentials(), "CLIENT", "SETNAME", SOURCE_CONNECTION_NAME))
                .compose(in -> RawCommands.logInToTarget(
                        target, options.credentials(), SlotCopy.CONNECTION_NAME + command.slots()))
                .compose(in -> FunctionLibraries.copyToTarget(node, target))
                .compose(in -> TargetKeyLossCheck.start(
                        vertx,
                        target,
                        command.evictions().equals(Optional.of(SlotCommand.CopySlots.Evictions.SOURCE_AND_TARGET))))
                .onSuccess(opened -> {
                    keyLossCheck = Optional.of(opened);
                    idleConnections.add(lists);
                })
                .map(opened -> new Streams(lists, source, target));
    }

    /** Sends a command on every connection that may be idle. */
    void keepAlive() {
        // The servers close idle connections after their `timeout` setting.
        idleConnections.forEach(socket -> socket.write(PING));
        inspector.refresh();
        sideEffects.ifPresent(SideEffectTracker::awaitDelivery);
    }

    /** Returns the tracker of side effects; empty if the source needs none. */
    Optional<SideEffectTracker> sideEffects() {
        return sideEffects;
    }

    KeyInspector inspector() {
        return inspector;
    }

    /** Returns the check for keys that the target has lost. Requires that {@link #open} has succeeded. */
    TargetKeyLossCheck keyLossCheck() {
        return keyLossCheck.orElseThrow();
    }

    void close() {
        sockets.close();
        targetQueries.close();
    }
}
