package io.slotkeeper.agent.lostwrites;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeSockets;
import io.slotkeeper.agent.node.Pipeline;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.SideConnection;
import io.slotkeeper.resp.RespReader;
import io.slotkeeper.resp.RespWriter;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Lets a worker thread use connections that run on the agent's event loop. */
final class BlockingNode implements Closeable {
    private static final long TIMEOUT_MILLIS = 5000;
    private static final int ATTEMPTS = 3;

    private final Context loop;
    private final AgentOptions options;
    private final SideConnection connection;

    BlockingNode(Context loop, AgentOptions options) {
        this.loop = loop;
        this.options = options;
        this.connection = new SideConnection(loop.owner(), options);
    }

    private interface Attempt<T> {
        T run() throws IOException;
    }

    /** Repeats an attempt on a new connection, because a former primary's clients are disconnected. */
    private static <T> T repeated(Attempt<T> attempt) throws IOException {
        for (int number = 1; ; number++) {
            try {
                return attempt.run();
            } catch (IOException e) {
                if (number == ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /** Runs read-only commands. */
    List<NodeReply> run(List<RedisRequest> requests) throws IOException {
        return repeated(() -> await(() -> connection.run(requests)));
    }

    NodeReply run(RedisRequest request) throws IOException {
        return run(List.of(request)).get(0);
    }

    InfoReply info(String section) throws IOException {
        return run(RedisRequest.of("INFO", section)).info();
    }

    /** Opens the replication stream after an offset. It announces no port and acknowledges nothing, so it is not taken for a replica. */
    InputStream replicate(String replicationId, long offset) throws IOException {
        return repeated(() -> openStream(replicationId, offset));
    }

    private InputStream openStream(String replicationId, long offset) throws IOException {
        NodeSockets sockets = new NodeSockets(loop.owner(), options.tls());
        SocketInput input = new SocketInput(sockets);
        try {
            await(() -> sockets.connect(options.redis()).onSuccess(input::open));
            RespReader replies = new RespReader(input, "the server");
            if (options.credentials().isPresent()) {
                // The server refuses PSYNC while it has not sent an earlier reply, so the two commands cannot be
                // pipelined.
                var login = options.credentials().get();
                input.send(
                        options.renamed().of("AUTH"),
                        login.user().orElse("default"),
                        login.password().reveal());
                replies.readLine();
            }
            input.send(options.renamed().of("PSYNC"), replicationId, Long.toString(offset + 1));
            String reply = new String(replies.readLine(), StandardCharsets.ISO_8859_1);
            if (!reply.startsWith("+CONTINUE")) {
                throw new IOException("the server answered PSYNC with " + reply.split(" ", 2)[0]);
            }
            return input;
        } catch (IOException e) {
            input.close();
            throw e;
        }
    }

    <T> T await(Supplier<Future<T>> action) throws IOException {
        Promise<T> result = Promise.promise();
        loop.runOnContext(now -> action.get().onComplete(result));
        try {
            return result.future().toCompletionStage().toCompletableFuture().get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("the server did not answer", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the agent is stopping");
        }
    }

    @Override
    public void close() {
        loop.runOnContext(now -> connection.close());
    }

    /** Fetches one buffer at a time, so that a large backlog does not fill the heap. */
    private final class SocketInput extends InputStream {
        private final NodeSockets sockets;
        private NetSocket socket;
        private Promise<Buffer> next = Promise.promise();
        private ByteArrayInputStream current = new ByteArrayInputStream(new byte[0]);

        SocketInput(NodeSockets sockets) {
            this.sockets = sockets;
        }

        void open(NetSocket opened) {
            socket = opened.pause()
                    .handler(buffer -> next.tryComplete(buffer))
                    .endHandler(_ -> next.tryFail("the server has closed the connection"));
        }

        void send(String... command) throws IOException {
            await(() -> Pipeline.write(socket, new RespWriter().command(command)));
        }

        @Override
        public int read() throws IOException {
            return filled().read();
        }

        @Override
        public int read(byte[] bytes, int from, int count) throws IOException {
            return filled().read(bytes, from, count);
        }

        private InputStream filled() throws IOException {
            while (current.available() == 0) {
                current = new ByteArrayInputStream(await(() -> {
                            next = Promise.promise();
                            socket.fetch(1);
                            return next.future();
                        })
                        .getBytes());
            }
            return current;
        }

        @Override
        public void close() {
            loop.runOnContext(now -> sockets.close());
        }
    }
}
