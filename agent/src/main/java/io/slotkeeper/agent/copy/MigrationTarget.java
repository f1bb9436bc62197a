package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.node.ClusterNodesReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeSockets;
import io.slotkeeper.agent.node.RedisAddress;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.SideConnection;
import io.slotkeeper.agent.slots.SlotRequests;
import io.slotkeeper.bus.connection.TimeLimit;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.resp.RespWriter;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;

/**
 * Gives direct access to the target of a key-by-key migration, for the duration of one command. Runs on the agent's
 * event loop.
 */
public final class MigrationTarget {
    private static final String CONNECTION_NAME = "slotkeeper-migrate";
    private static final int REPLY_TIMEOUT_MILLIS = 2_000;
    private static final String NO_SUCH_KEY = ":-2";

    private final Vertx vertx;
    private final AgentOptions options;
    private final NodeCommands source;
    private final Endpoint gate;
    private final NodeSockets sockets;
    private Optional<Future<NetSocket>> connection = Optional.empty();

    /**
     * Connects on first use.
     *
     * @param source the local node, which knows the target's address
     * @param gate where {@code MIGRATE} sends keys: the target's import gate, or the target itself
     */
    public MigrationTarget(Vertx vertx, AgentOptions options, NodeCommands source, Endpoint gate) {
        this.vertx = vertx;
        this.options = options;
        this.source = source;
        this.gate = gate;
        this.sockets = new NodeSockets(vertx, options.tls());
    }

    /** Returns those of the keys that exist on the target. */
    public Future<List<Buffer>> existing(List<Buffer> keys) {
        return sendForEachKey("PTTL", keys)
                .map(replies -> IntStream.range(0, keys.size())
                        .filter(i -> !replies.get(2 * i + 1).equals(NO_SUCH_KEY))
                        .mapToObj(keys::get)
                        .toList());
    }

    /** Runs {@code WATCH} on the keys, so that the next {@link #deleteIfUnchanged} aborts if one of them changes. */
    public Future<Void> watch(List<Buffer> keys) {
        return sendForEachKey("WATCH", keys).mapEmpty();
    }

    /** Deletes keys of one slot, unless a watched key has changed. Ends the watch, and returns whether the keys were deleted. */
    public Future<Boolean> deleteIfUnchanged(List<Buffer> keys) {
        RespWriter commands = new RespWriter().command("ASKING").command("MULTI");
        keys.forEach(key -> commands.command(RespWriter.bytes("DEL"), key.getBytes()));
        return send(commands.command("EXEC")).map(replies -> !replies.contains("*-1"));
    }

    /**
     * Completes when no earlier {@code MIGRATE} of the key's slot can reach the target any more. The gate drops older
     * connections once a newer connection names a key of their slot. It replies when the target has executed everything
     * that the older connections had delivered. A {@code RESTORE} without a value triggers this and changes no data.
     */
    public Future<Void> fence(Buffer key) {
        RespWriter restore = new RespWriter().command(RespWriter.bytes("RESTORE-ASKING"), key.getBytes());
        return withTimeout(sockets.connect(RedisAddress.tcp(gate.host(), gate.port()))
                .compose(socket -> RawCommands.logInToGate(socket, options.credentials())
                        .compose(loggedIn -> RawCommands.sendAndReadLines(socket, restore, 1)))
                .mapEmpty());
    }

    /** Closes all connections. */
    public Future<Void> close() {
        return sockets.close();
    }

    private Future<List<String>> sendForEachKey(String command, List<Buffer> keys) {
        RespWriter commands = new RespWriter();
        keys.forEach(key -> commands.command("ASKING").command(RespWriter.bytes(command), key.getBytes()));
        return keys.isEmpty() ? Future.succeededFuture(List.of()) : send(commands);
    }

    private Future<List<String>> send(RespWriter commands) {
        if (connection.isEmpty()) {
            connection = Optional.of(connect());
        }
        return withTimeout(connection.get().compose(socket -> RawCommands.sendAndReadAll(socket, commands)))
                .compose(replies -> RawCommands.firstError(replies)
                        .map(error -> Future.<List<String>>failedFuture(TargetErrors.describe(error)))
                        .orElseGet(() -> Future.succeededFuture(replies.lines().toList())));
    }

    private Future<NetSocket> connect() {
        return clusterNodes()
                .compose(reply -> ClusterNodesReply.parse(reply.text())
                        .node(gate.id())
                        .map(line -> sockets.connect(RedisAddress.tcp(line.host(), line.port())))
                        .orElseGet(() -> Future.failedFuture("the target is not in the source's CLUSTER NODES")))
                .compose(socket -> RawCommands.logInToTarget(socket, options.credentials(), CONNECTION_NAME)
                        .map(socket));
    }

    /**
     * Runs {@code CLUSTER NODES} on the source. With TLS the Unix socket is avoided, because a server lists TLS ports
     * only on a TLS connection.
     */
    private Future<NodeReply> clusterNodes() {
        RedisRequest nodes = SlotRequests.CLUSTER_NODES;
        if (options.tls().isEmpty() || !options.redis().isUnix()) {
            return source.run(nodes);
        }
        SideConnection encrypted = new SideConnection(
                vertx,
                options,
                RedisAddress.tcp(options.announced().host(), options.announced().port()));
        return encrypted.run(nodes).eventually(encrypted::close);
    }

    private <T> Future<T> withTimeout(Future<T> reply) {
        return TimeLimit.within(vertx, REPLY_TIMEOUT_MILLIS, reply)
                .recover(failure -> failure instanceof TimeoutException
                        ? Future.failedFuture("the target did not reply within " + REPLY_TIMEOUT_MILLIS + " ms")
                        : Future.failedFuture(failure));
    }
}
