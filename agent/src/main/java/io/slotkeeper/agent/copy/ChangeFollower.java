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
 * Follows everything that changes a node's keys from now on: it asks the node, as a replica does whose link broke for a moment,
 * to go on with the replication stream behind the last byte that was written. The node answers with the stream alone, never with
 * its data set.
 *
 * <p>It confirms nothing. So the node does not count it when a client waits for replicas, and drops it after
 * {@code repl-timeout}; then it asks again, from where it is. All on the agent's event loop.
 */
final class ChangeFollower {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeFollower.class);
    private static final String GOES_ON = "+CONTINUE";
    /** Seconds: Redis' default, should the agent die before it restores the value. */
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
     * @param failed hears, once it follows, that it cannot go on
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

    /** Calls back whenever more of the stream was read. */
    void onProgress(Runnable then) {
        progressed = then;
    }

    /** The replication offset up to which all changes are known. */
    long offset() {
        return start + scanner.taken();
    }

    /** Done when every later change will be heard of. */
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

    /** A node without replicas keeps no stream until somebody has asked for one. */
    private Future<InfoReply> backlog(int polls) {
        return node.run(NodeRequests.INFO_REPLICATION).compose(reply -> {
            InfoReply info = InfoReply.parse(reply.text());
            if (info.number("repl_backlog_active", 0) == 1) {
                return Future.succeededFuture(info);
            }
            if (polls >= POLLS || closed) {
                return Future.failedFuture("the node keeps no replication stream");
            }
            return polls == 0 ? askOnce() : vertx.timer(POLL_MILLIS).compose(tick -> backlog(polls + 1));
        });
    }

    /** The full copy that is asked for is given up before it begins: the node is told to wait with it, else it would fork at once. */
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

    /** The node takes the request only when it has no other answer left to give. */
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
        fresh.exceptionHandler(e -> LOG.debug("The replication stream broke", e));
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
                    "go on with its replication stream", CommandRefusal.isIn(error) ? error : error.split(" ", 2)[0]));
            close();
        }
    }

    private void read(Buffer chunk) {
        try {
            scanner.take(chunk);
            progressed.run();
        } catch (IllegalArgumentException e) {
            close();
            failed.accept("the replication stream cannot be read: " + e.getMessage());
        }
    }

    private void ended(Promise<Void> following) {
        if (!following.tryFail("the node closed the connection") && !closed) {
            follow().onFailure(e -> {
                if (!closed) {
                    failed.accept("the replication stream broke: " + e.getMessage());
                }
            });
        }
    }
}
