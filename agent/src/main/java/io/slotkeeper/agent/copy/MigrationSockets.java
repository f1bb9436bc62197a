package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeOptions;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeSockets;
import io.slotkeeper.agent.node.Pipeline;
import io.slotkeeper.agent.node.RedisAddress;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.RenamedCommands;
import io.slotkeeper.resp.RespWriter;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetSocket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Opens the connections of one task of a slot migration, and closes them together. They use the original names of commands. Runs on
 * the agent's event loop.
 */
public final class MigrationSockets {
    private static final String BUSY = "the node is running a long script (BUSY) or loading its data (LOADING)";
    private static final String CLOSED = "the connection was closed";

    private final NodeSockets sockets;
    private final NodeOptions options;

    public MigrationSockets(Vertx vertx, NodeOptions options) {
        this.sockets = new NodeSockets(vertx, options.tls());
        this.options = options;
    }

    /** Logs in to another node and names the connection. */
    public Future<Connection> toTarget(RedisAddress address, String name) {
        return open(address, RedisRequest.of("CLIENT", "SETNAME", name), MigrationErrors::ofTarget);
    }

    /** Logs in to the agent's own node and names the connection. */
    Future<Connection> toSource(String name) {
        return toSource(RedisRequest.of("CLIENT", "SETNAME", name));
    }

    /** Logs in to the agent's own node and sends one command whose expected reply is OK. */
    Future<Connection> toSource(RedisRequest first) {
        return open(options.redis(), first, error -> MigrationErrors.ofSource("run " + first, error));
    }

    /** Logs in through an import gate, which passes on only the commands of a {@code MIGRATE}. */
    Future<Connection> toGate(RedisAddress address) {
        return open(address, RedisRequest.of("SELECT", "0"), MigrationErrors::ofTarget);
    }

    private Future<Connection> open(RedisAddress address, RedisRequest first, UnaryOperator<String> describeError) {
        return sockets.connect(address).compose(socket -> {
            Connection connection = new Connection(socket, address);
            return connection
                    .run(RedisRequest.afterLogin(options.credentials(), first))
                    .compose(replies -> NodeReply.requireAccepted(replies, describeError))
                    .map(connection);
        });
    }

    /** Closes all connections. */
    public Future<Void> close() {
        return sockets.close();
    }

    /** A logged-in connection. Its loss is no {@link NodeLostException}, because it leaves no doubt about the outcome of the leader's command. */
    public static final class Connection implements NodeCommands {
        private final NetSocket socket;
        private final RedisAddress address;
        private final Pipeline pipeline;

        private Connection(NetSocket socket, RedisAddress address) {
            this.socket = socket;
            this.address = address;
            this.pipeline = new Pipeline(socket, address, RenamedCommands.NONE);
        }

        @Override
        public Future<List<NodeReply>> run(List<RedisRequest> requests) {
            return pipeline.run(requests).recover(lost -> Future.failedFuture(CLOSED));
        }

        /** Also sends {@code PING}, because a node that is not serving still answers some commands. */
        @Override
        public NodeCommands serving() {
            return requests -> run(Stream.concat(requests.stream(), Stream.of(RedisRequest.PING))
                            .toList())
                    .compose(replies -> replies.stream().anyMatch(NodeReply::isBusy)
                            ? Future.failedFuture(BUSY)
                            : Future.succeededFuture(replies.subList(0, requests.size())));
        }

        /**
         * Executes a queued transaction of commands with one-line replies, as the connection's last use, and returns its first error. The
         * replies are not parsed, because there may be a thousand of them while writes are paused.
         */
        Future<Optional<String>> executeUnparsed(int queued) {
            Promise<Optional<String>> answered = Promise.promise();
            StringBuilder replies = new StringBuilder("\n");
            int[] missingLines = {queued + 1};
            socket.closeHandler(end -> answered.tryFail(CLOSED)).handler(chunk -> {
                String text = chunk.toString(StandardCharsets.ISO_8859_1);
                replies.append(text);
                for (int end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', end + 1)) {
                    missingLines[0]--;
                }
                if (missingLines[0] <= 0) {
                    int error = replies.indexOf("\n-");
                    answered.tryComplete(
                            error < 0
                                    ? Optional.empty()
                                    : replies.substring(error + 2).lines().findFirst());
                }
            });
            return Pipeline.write(socket, new RespWriter().command("EXEC")).compose(sent -> answered.future());
        }

        /** Hands the socket over to a caller that streams its data. No reply may be pending. */
        NetSocket takeSocket() {
            return socket.handler(ignored -> {});
        }

        /** Returns a connection for commands again, once the stream of {@link #takeSocket} has no pending replies. */
        Connection resume() {
            return new Connection(socket, address);
        }

        /** Like {@link #takeSocket}, after a switch to RESP3 and these further commands. Their replies are discarded. */
        Future<NetSocket> takeResp3Socket(String[]... commands) {
            RespWriter out = new RespWriter().command("HELLO", "3");
            Stream.of(commands).forEach(out::command);
            Promise<NetSocket> answered = Promise.promise();
            StringBuilder replies = new StringBuilder("\n");
            socket.closeHandler(end -> answered.tryFail(CLOSED)).handler(chunk -> {
                String text = replies.append(chunk.toString(StandardCharsets.ISO_8859_1))
                        .toString();
                if (text.contains("\n-BUSY ") || text.contains("\n-LOADING ")) {
                    answered.tryFail(BUSY);
                } else if (text.endsWith("+PONG\r\n")) {
                    answered.tryComplete(takeSocket());
                }
            });
            return Pipeline.write(socket, out.command("PING")).compose(sent -> answered.future());
        }
    }
}
