package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.copy.MigrationSockets.Connection;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeSettings;
import io.slotkeeper.agent.node.Pipeline;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.core.protocol.CommandRefusal;
import io.slotkeeper.resp.RespWriter;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows all changes to a node's keys by reading its replication stream. It sends {@code PSYNC} with the node's
 * current offset, like a replica that reconnects after a short outage. The node therefore sends only the stream and
 * never starts a full sync.
 *
 * <p>The follower never acknowledges an offset. As a result, {@code WAIT} does not count it, and the node disconnects
 * it after {@code repl-timeout}. The follower then reconnects and continues from its current offset. Runs on the
 * agent's event loop.
 */
final class ChangeFollower {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeFollower.class);
    private static final String CONTINUE_REPLY = "+CONTINUE";
    /**
     * The temporary sync delay in seconds. It equals the Redis default, in case the agent dies before it restores the
     * previous value.
     */
    private static final String SYNC_DELAY_SECONDS = "5";

    private static final int POLL_MILLIS = 2;
    private static final int MAX_POLLS = 500;

    private final Vertx vertx;
    private final NodeCommands node;
    private final ChangeScanner scanner;
    private final Consumer<String> failureListener;
    private Optional<NetSocket> socket = Optional.empty();
    private String replicationId = "";
    private long startOffset;
    private boolean closed;
    private final MigrationSockets sockets;
    private final Runnable progressListener;

    /**
     * @param progressListener runs whenever more of the stream has been read
     * @param failureListener receives the reason if the stream fails after {@link #open} has succeeded
     */
    ChangeFollower(
            Vertx vertx,
            NodeCommands node,
            MigrationSockets sockets,
            ChangeScanner.Changes changes,
            Runnable progressListener,
            Consumer<String> failureListener) {
        this.vertx = vertx;
        this.node = node;
        this.sockets = sockets;
        this.progressListener = progressListener;
        this.scanner = new ChangeScanner(changes);
        this.failureListener = failureListener;
    }

    /** Returns the replication offset up to which all changes have been read. */
    long offset() {
        return startOffset + scanner.scannedBytes();
    }

    /** Starts following the stream. Once the future completes, no later change is missed. */
    Future<Void> open() {
        return awaitBacklog(0).compose(info -> {
            replicationId = info.text("master_replid");
            startOffset = info.offset();
            return follow();
        });
    }

    void close() {
        closed = true;
        socket.ifPresent(NetSocket::close);
    }

    /**
     * Waits until the node has a replication backlog. A node without replicas creates the backlog only on the first
     * {@code PSYNC}.
     */
    private Future<InfoReply> awaitBacklog(int polls) {
        return node.readReplication().compose(info -> {
            if (info.number("repl_backlog_active", 0) == 1) {
                return Future.succeededFuture(info);
            }
            if (polls >= MAX_POLLS || closed) {
                return Future.failedFuture("the source has no replication backlog");
            }
            return polls == 0 ? createBacklog() : vertx.timer(POLL_MILLIS).compose(tick -> awaitBacklog(polls + 1));
        });
    }

    /**
     * Makes the node create its backlog by requesting a full sync and disconnecting before the sync starts. The sync
     * delay is raised meanwhile, because the node would otherwise fork immediately.
     */
    private Future<InfoReply> createBacklog() {
        return node.run(List.of(
                        RedisRequest.configGet(NodeSettings.SYNC_DELAY),
                        RedisRequest.configSet(NodeSettings.SYNC_DELAY, SYNC_DELAY_SECONDS)))
                .compose(replies -> connect()
                        .compose(asking -> requestSync(asking, "?", -1)
                                .compose(sent -> awaitBacklog(1))
                                .eventually(asking::close))
                        .eventually(() -> node.run(RedisRequest.configSet(
                                NodeSettings.SYNC_DELAY,
                                replies.get(0).element(1).text()))));
    }

    /** Logs in and waits for the replies, because the node accepts {@code PSYNC} only on a connection without pending replies. */
    private Future<NetSocket> connect() {
        return sockets.toSource(RedisRequest.of("REPLCONF", "capa", "eof", "capa", "psync2"))
                .map(Connection::takeSocket);
    }

    private static Future<Void> requestSync(NetSocket socket, String requestedId, long offset) {
        return Pipeline.write(socket, new RespWriter().command("PSYNC", requestedId, Long.toString(offset)));
    }

    private Future<Void> follow() {
        return connect().compose(this::following);
    }

    private Future<Void> following(NetSocket connection) {
        socket = Optional.of(connection);
        Promise<Void> following = Promise.promise();
        Buffer replies = Buffer.buffer();
        connection.handler(chunk -> {
            if (following.future().isComplete()) {
                read(chunk);
            } else {
                onPsyncReply(replies.appendBuffer(chunk), following);
            }
        });
        connection.exceptionHandler(e -> LOG.debug("The replication stream connection failed", e));
        connection.closeHandler(end -> onDisconnect(following));
        return requestSync(connection, replicationId, offset() + 1).compose(asked -> following.future());
    }

    private void onPsyncReply(Buffer replies, Promise<Void> following) {
        String text = replies.toString(StandardCharsets.ISO_8859_1);
        int end = text.indexOf('\n');
        if (end >= 0 && text.startsWith(CONTINUE_REPLY)) {
            following.complete();
            read(replies.getBuffer(end + 1, replies.length()));
        } else if (end >= 0) {
            String error = text.substring(0, end).strip().replaceFirst("^-", "");
            following.tryFail(MigrationErrors.ofSource(
                    "continue its replication stream (PSYNC)",
                    CommandRefusal.isIn(error) ? error : error.split(" ", 2)[0]));
            close();
        }
    }

    private void read(Buffer chunk) {
        try {
            scanner.scan(chunk);
            progressListener.run();
        } catch (IllegalArgumentException e) {
            close();
            failureListener.accept("the source's replication stream cannot be parsed: " + e.getMessage());
        }
    }

    private void onDisconnect(Promise<Void> following) {
        if (!following.tryFail("the source closed the replication connection") && !closed) {
            follow().onFailure(e -> {
                if (!closed) {
                    failureListener.accept(
                            "the source's replication stream was lost and could not be resumed: " + e.getMessage());
                }
            });
        }
    }
}
