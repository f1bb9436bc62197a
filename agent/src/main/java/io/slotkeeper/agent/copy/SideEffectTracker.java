package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.copy.MigrationSockets.Connection;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.Pipeline;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.resp.RespParser;
import io.slotkeeper.resp.RespWriter;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.net.NetSocket;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Tracks key changes that the replication stream does not name. A module may change keys other than those in the
 * replicated command. For example, RedisTimeSeries compacts a series into other series but replicates only the original
 * write, because the replicas compact too. The same applies to scripts if Redis 6.2 is configured to replicate scripts
 * instead of their writes.
 *
 * <p>{@code CLIENT TRACKING ON BCAST} makes the server report every changed key. Runs on the agent's event loop.
 */
final class SideEffectTracker {
    private static final String CONNECTION_NAME = "slotkeeper-side-changes";
    private static final Pattern MODULE = Pattern.compile("module:name=([^,]+),");
    /** Modules that are bundled with Redis 8 and Valkey 9.1, and that replicate all their changes. */
    private static final Set<String> FULLY_REPLICATED_MODULES = Set.of("vectorset", "lua");

    private final NetSocket node;
    private final Consumer<byte[]> changeListener;
    private final Deque<Promise<Void>> pendingReplies = new ArrayDeque<>();
    private final FlatReplyReader replies = new FlatReplyReader(this::onLine, this::onBulkString);
    /** Whether the next bulk string is the first of a push message. That string is the message type, not a key. */
    private boolean atPushType;

    private SideEffectTracker(NetSocket node, Consumer<byte[]> changeListener) {
        this.node = node;
        this.changeListener = changeListener;
    }

    /**
     * Returns whether the node has modules that may change other keys, or replicates whole scripts. It uses {@code INFO
     * modules}, because {@code MODULE LIST} is often denied.
     */
    static Future<Boolean> isNeeded(NodeCommands node) {
        return node.run(List.of(RedisRequest.of("INFO", "modules"), RedisRequest.configGet("lua-replicate-commands")))
                .map(replies -> mayChangeOtherKeys(replies.get(0))
                        || replies.get(1).fields().containsValue("no"));
    }

    private static boolean mayChangeOtherKeys(NodeReply modules) {
        return MODULE.matcher(modules.text())
                .results()
                .anyMatch(module -> !FULLY_REPLICATED_MODULES.contains(module.group(1)));
    }

    /**
     * Starts tracking.
     *
     * @param changeListener receives every key that changes from now on, in any slot
     * @param failureListener receives the reason when tracking ends
     */
    static Future<SideEffectTracker> start(
            MigrationSockets sockets, Consumer<byte[]> changeListener, Consumer<String> failureListener) {
        return sockets.toSource(CONNECTION_NAME)
                .compose(Connection::takeResp3Socket)
                .compose(node -> {
                    SideEffectTracker tracker = new SideEffectTracker(node, changeListener);
                    node.handler(tracker.replies::read).closeHandler(end -> tracker.onDisconnect(failureListener));
                    return tracker.send("CLIENT", "TRACKING", "ON", "BCAST").map(tracker);
                });
    }

    private void onDisconnect(Consumer<String> failureListener) {
        String reason = "the connection that tracks changed keys on the source was closed";
        while (!pendingReplies.isEmpty()) {
            pendingReplies.remove().tryFail(reason);
        }
        failureListener.accept(reason);
    }

    /**
     * Completes when all earlier changes have been reported. Calling it periodically also keeps the connection alive.
     */
    Future<Void> awaitDelivery() {
        return send("PING");
    }

    private Future<Void> send(String... command) {
        Promise<Void> answered = Promise.promise();
        pendingReplies.add(answered);
        Pipeline.write(node, new RespWriter().command(command));
        return answered.future();
    }

    private void onLine(RespParser line) {
        switch (line.kind()) {
            case '>' -> atPushType = true;
            case '+' -> pendingReplies.remove().complete();
            case '-' ->
                pendingReplies
                        .remove()
                        .fail(MigrationErrors.ofSource("track changed keys (CLIENT TRACKING)", line.text()));
            default -> {
                // This line starts a list of keys, or announces a flush. The replication stream also shows a flush.
            }
        }
    }

    private void onBulkString(byte[] word) {
        if (!atPushType) {
            changeListener.accept(word);
        }
        atPushType = false;
    }
}
