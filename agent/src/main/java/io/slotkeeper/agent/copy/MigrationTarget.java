package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.copy.MigrationSockets.Connection;
import io.slotkeeper.agent.node.ClusterNodesReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisAddress;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.SideConnection;
import io.slotkeeper.bus.connection.TimeLimit;
import io.slotkeeper.core.protocol.Endpoint;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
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

    private final Vertx vertx;
    private final AgentOptions options;
    private final NodeCommands source;
    private final Endpoint gate;
    private final MigrationSockets sockets;
    private Optional<Future<Connection>> connection = Optional.empty();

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
        this.sockets = new MigrationSockets(vertx, options);
    }

    /** Returns those of the keys that exist on the target. */
    public Future<List<Buffer>> existing(List<Buffer> keys) {
        return sendForEachKey("PTTL", keys)
                .map(replies -> IntStream.range(0, keys.size())
                        .filter(i -> !replies.get(2 * i + 1).isMissingKey())
                        .mapToObj(keys::get)
                        .toList());
    }

    /** Runs {@code WATCH} on the keys, so that the next {@link #deleteIfUnchanged} aborts if one of them changes. */
    public Future<Void> watch(List<Buffer> keys) {
        return sendForEachKey("WATCH", keys).mapEmpty();
    }

    /** Deletes keys of one slot, unless a watched key has changed. Ends the watch, and returns whether the keys were deleted. */
    public Future<Boolean> deleteIfUnchanged(List<Buffer> keys) {
        List<RedisRequest> requests = new ArrayList<>(List.of(RedisRequest.ASKING, RedisRequest.MULTI));
        keys.forEach(key -> requests.add(RedisRequest.of("DEL").arg(key)));
        requests.add(RedisRequest.EXEC);
        return send(requests).map(replies -> !replies.getLast().isAbsent());
    }

    /**
     * Completes when no earlier {@code MIGRATE} of the key's slot can reach the target any more. The gate drops older
     * connections once a newer connection names a key of their slot. It replies when the target has executed everything
     * that the older connections had delivered. A {@code RESTORE} without a value triggers this and changes no data.
     */
    public Future<Void> fence(Buffer key) {
        return withTimeout(sockets.toGate(RedisAddress.of(gate))
                .compose(opened -> opened.run(RedisRequest.of("RESTORE-ASKING").arg(key)))
                .mapEmpty());
    }

    /** Closes all connections. */
    public Future<Void> close() {
        return sockets.close();
    }

    private Future<List<NodeReply>> sendForEachKey(String command, List<Buffer> keys) {
        return keys.isEmpty() ? Future.succeededFuture(List.of()) : send(RedisRequest.askingForEach(command, keys));
    }

    private Future<List<NodeReply>> send(List<RedisRequest> requests) {
        if (connection.isEmpty()) {
            connection = Optional.of(connect());
        }
        return withTimeout(connection.get().compose(opened -> opened.serving().run(requests)))
                .compose(replies -> NodeReply.requireAccepted(replies, MigrationErrors::ofTarget));
    }

    private Future<Connection> connect() {
        return clusterNodes()
                .compose(nodes -> nodes.node(gate.id())
                        .map(line -> sockets.toTarget(RedisAddress.tcp(line.host(), line.port()), CONNECTION_NAME))
                        .orElseGet(() -> Future.failedFuture("the target is not in the source's CLUSTER NODES")));
    }

    /**
     * Runs {@code CLUSTER NODES} on the source. With TLS the Unix socket is avoided, because a server lists TLS ports
     * only on a TLS connection.
     */
    private Future<ClusterNodesReply> clusterNodes() {
        if (options.tls().isEmpty() || !options.redis().isUnix()) {
            return SlotRequests.readNodes(source);
        }
        SideConnection encrypted = new SideConnection(vertx, options, options.announcedAddress());
        return SlotRequests.readNodes(encrypted).eventually(encrypted::close);
    }

    private <T> Future<T> withTimeout(Future<T> reply) {
        return TimeLimit.within(vertx, REPLY_TIMEOUT_MILLIS, reply)
                .recover(failure -> failure instanceof TimeoutException
                        ? Future.failedFuture("the target did not reply within " + REPLY_TIMEOUT_MILLIS + " ms")
                        : Future.failedFuture(failure));
    }
}
