package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.Credentials;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.NodeSettings;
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
import java.util.function.Supplier;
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
    private static final String GOES_ON = "+CONTINUE";
    /**
     * The temporary sync delay in seconds. It equals the Redis default, in case the agent dies before it restores the
     * previous value.
     */
    private static final String LATER = "5";

    private static final int POLL_MILLIS = 2;
    private static final int POLLS = 500;

    private final Vertx vertx;
    private final NodeCommands node;
    private final Supplier<Future<NetSocket>> connect;
    private final Optional<Credentials> credentials;
    private final ChangeScanner scanner;
    private final Consumer<String> failed;
    private Runnable progressed = () -> {};
    private Optional<NetSocket> socket = Optional.empty();
    private String history = "";
    private long start;
    private boolean closed;

    /**
     * @param connect opens a connection to the node
     * @param failed receives the reason if the stream fails after {@link #open} has succeeded
     */
    ChangeFollower(
            Vertx vertx,
            NodeCommands node,
            Supplier<Future<NetSocket>> connect,
            Optional<Credentials> credentials,
            ChangeScanner.Changes changes,
            Consumer<String> failed) {
        this.vertx = vertx;
        this.node = node;
        this.connect = connect;
        this.credentials = credentials;
        this.scanner = new ChangeScanner(changes);
        this.failed = failed;
    }

    /** Sets the callback that runs whenever more of the stream has been read. */
    void onProgress(Runnable then) {
        progressed = then;
    }

    /** Returns the replication offset up to which all changes have been read. */
    long offset() {
        return start + scanner.taken();
    }

    /** Starts following the stream. Once the future completes, no later change is missed. */
    Future<Void> open() {
        return backlog(0).compose(info -> {
            history = info.text("master_replid");
            start = info.offset();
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
    private Future<InfoReply> backlog(int polls) {
        return node.run(NodeRequests.INFO_REPLICATION).compose(reply -> {
            InfoReply info = InfoReply.parse(reply.text());
            if (info.number("repl_backlog_active", 0) == 1) {
                return Future.succeededFuture(info);
            }
            if (polls >= POLLS || closed) {
                return Future.failedFuture("the source has no replication backlog");
            }
            return polls == 0 ? askOnce() : vertx.timer(POLL_MILLIS).compose(tick -> backlog(polls + 1));
        });
    }

    /**
     * Makes the node create its backlog by requesting a full sync and disconnecting before the sync starts. The sync
     * delay is raised meanwhile, because the node would otherwise fork immediately.
     */
    private Future<InfoReply> askOnce() {
        return node.run(List.of(
                        NodeRequests.configGet(NodeSettings.SYNC_DELAY),
                        NodeRequests.configSet(NodeSettings.SYNC_DELAY, LATER)))
                .compose(replies -> connect.get()
                        .compose(asking -> greet(asking)
                                .compose(ready -> asking.write(request("?", -1)))
                                .compose(sent -> backlog(1))
                                .eventually(asking::close))
                        .eventually(() -> node.run(NodeRequests.configSet(
                                NodeSettings.SYNC_DELAY,
                                replies.get(0).element(1).text()))));
    }

    /**
     * Logs in and waits for the replies, because the node accepts {@code PSYNC} only on a connection without pending
     * replies.
     */
    private Future<Void> greet(NetSocket socket) {
        return Dialogue.atSource(socket, credentials, "REPLCONF", "capa", "eof", "capa", "psync2");
    }

    private static Buffer request(String wanted, long offset) {
        return Dialogue.bufferOf(new RespWriter().command("PSYNC", wanted, Long.toString(offset)));
    }

    private Future<Void> follow() {
        return connect.get().compose(fresh -> {
            socket = Optional.of(fresh);
            return greet(fresh).compose(ready -> following(fresh));
        });
    }

    private Future<Void> following(NetSocket fresh) {
        Promise<Void> following = Promise.promise();
        Buffer answers = Buffer.buffer();
        fresh.handler(chunk -> {
            if (following.future().isComplete()) {
                read(chunk);
            } else {
                answered(answers.appendBuffer(chunk), following);
            }
        });
        fresh.exceptionHandler(e -> LOG.debug("The replication stream connection failed", e));
        fresh.closeHandler(end -> ended(following));
        return fresh.write(request(history, offset() + 1)).compose(asked -> following.future());
    }

    private void answered(Buffer answers, Promise<Void> following) {
        String text = answers.toString(StandardCharsets.ISO_8859_1);
        int end = text.indexOf('\n');
        if (end >= 0 && text.startsWith(GOES_ON)) {
            following.complete();
            read(answers.getBuffer(end + 1, answers.length()));
        } else if (end >= 0) {
            String error = text.substring(0, end).strip().replaceFirst("^-", "");
            following.tryFail(SourceProblem.of(
                    "continue its replication stream (PSYNC)", CommandRefusal.isIn(error) ? error : error.split(" ", 2)[0]));
            close();
        }
    }

    private void read(Buffer chunk) {
        try {
            scanner.take(chunk);
            progressed.run();
        } catch (IllegalArgumentException e) {
            close();
            failed.accept("the source's replication stream cannot be parsed: " + e.getMessage());
        }
    }

    private void ended(Promise<Void> following) {
        if (!following.tryFail("the source closed the replication connection") && !closed) {
            follow().onFailure(e -> {
                if (!closed) {
                    failed.accept("the source's replication stream was lost and could not be resumed: " + e.getMessage());
                }
            });
        }
    }
}
