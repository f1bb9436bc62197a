package io.slotkeeper.agent.node;

import io.slotkeeper.agent.node.RedisRequest.ReplyLimit;
import io.slotkeeper.resp.RespWriter;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.net.ProtocolException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pipelines any number of commands on one open connection and matches each reply to its caller. Runs on the agent's
 * event loop.
 */
public final class Pipeline implements NodeCommands {
    private static final Logger LOG = LoggerFactory.getLogger(Pipeline.class);

    /** The number of bytes that a server reads at a time. */
    private static final int WRITE_BYTES = 16 * 1024;

    /** The size limit of a bulk reply. The receiver copies the reply, and a full heap terminates all agents of the process. */
    private static final long MAX_BULK_BYTES =
            Math.min(64 << 20, Runtime.getRuntime().maxMemory() / 3);

    private final Thread eventLoop = Thread.currentThread();
    private final Context context = Vertx.currentContext();
    private final NetSocket socket;
    private final RedisAddress address;
    private final RenamedCommands renamed;
    private final ReplyDecoder decoder;
    private final Deque<Batch> unanswered = new ArrayDeque<>();

    /**
     * A login that waits until all earlier replies have arrived, and the batches behind it. Redis 8 sends no reply to a failed
     * {@code AUTH} while other replies are pending, so every later reply would be matched to the wrong request.
     */
    private final Deque<HeldBatch> held = new ArrayDeque<>();

    private record HeldBatch(Batch batch, List<RedisRequest> requests) {}

    private Runnable closeCallback = () -> {};
    private Consumer<NodeReply> pushListener =
            push -> terminate(new ProtocolException("the server sent a reply without a request"));
    private boolean terminated;

    /** Commands that were sent together. */
    private static final class Batch {
        final String[] commands;
        final ReplyLimit[] limits;
        final List<NodeReply> replies;
        final Promise<List<NodeReply>> promise = Promise.promise();

        Batch(int size) {
            commands = new String[size];
            limits = new ReplyLimit[size];
            replies = new ArrayList<>(size);
        }
    }

    /** Takes over the handlers of the socket. Must be called on its event loop. */
    public Pipeline(NetSocket socket, RedisAddress address, RenamedCommands renamed) {
        this(socket, address, renamed, MAX_BULK_BYTES);
    }

    Pipeline(NetSocket socket, RedisAddress address, RenamedCommands renamed, long maxBulkBytes) {
        this.decoder = new ReplyDecoder(maxBulkBytes, this::limit, this::onReply);
        this.renamed = renamed;
        this.socket = socket;
        this.address = address;
        socket.handler(this::onData);
        socket.exceptionHandler(this::terminate);
        socket.closeHandler(closed -> terminate(null));
    }

    /** Sets the callback that runs once, after the connection has closed and all pending requests have failed. */
    void onClose(Runnable callback) {
        closeCallback = callback;
    }

    /** Sets the receiver of messages that answer no request. Without one, such a message closes the connection. */
    void onPush(Consumer<NodeReply> listener) {
        pushListener = listener;
    }

    @Override
    public Future<List<NodeReply>> run(List<RedisRequest> requests) {
        if (!Thread.currentThread().equals(eventLoop)) {
            // Switch to the event loop. Otherwise commands could be written in a different order than they are queued,
            // and get each other's replies.
            return Future.future(
                    replies -> context.runOnContext(onEventLoop -> run(requests).onComplete(replies)));
        }
        if (terminated) {
            return Future.failedFuture(NodeLostException.unconnected(address));
        }
        if (requests.isEmpty()) {
            return Future.succeededFuture(List.of());
        }
        Batch batch = new Batch(requests.size());
        held.add(new HeldBatch(batch, requests));
        sendHeld();
        return batch.promise.future();
    }

    /**
     * Sends two batches with one write, on a connection without pending requests. The replies to the first prove that the server has also read
     * the second, which may block.
     *
     * @param onSecond receives the replies to the second batch
     */
    Future<List<NodeReply>> runBoth(
            List<RedisRequest> first, List<RedisRequest> second, Handler<AsyncResult<List<NodeReply>>> onSecond) {
        if (terminated) {
            return Future.failedFuture(NodeLostException.unconnected(address));
        }
        RespWriter out = new RespWriter();
        Batch head = new Batch(first.size());
        Batch tail = new Batch(second.size());
        tail.promise.future().onComplete(onSecond);
        append(head, first, out);
        append(tail, second, out);
        write(out);
        return head.promise.future();
    }

    void close() {
        terminate(null);
    }

    private void sendHeld() {
        while (!held.isEmpty()
                && (unanswered.isEmpty() || !held.peek().requests.get(0).isLogin())) {
            HeldBatch next = held.remove();
            RespWriter out = new RespWriter();
            append(next.batch, next.requests, out);
            write(out);
        }
    }

    private void append(Batch batch, List<RedisRequest> requests, RespWriter out) {
        unanswered.add(batch);
        int index = 0;
        for (RedisRequest request : requests) {
            batch.commands[index] = request.toString();
            batch.limits[index++] = request.limit();
            append(request.as(renamed), out);
        }
    }

    /** Appends a request in chunks, because the key names of one command may take megabytes. */
    private void append(RedisRequest request, RespWriter out) {
        RespWriter words = request.words();
        out.arrayHeader(request.size());
        for (int from = 0; from < words.length(); from += WRITE_BYTES) {
            if (out.length() >= WRITE_BYTES) {
                write(out);
            }
            out.raw(words.array(), from, Math.min(WRITE_BYTES, words.length() - from));
        }
    }

    /** Writes the buffer. The result is not checked, because a failed write also closes the connection. */
    private void write(RespWriter out) {
        write(socket, out);
        out.clear();
    }

    private void onData(Buffer chunk) {
        try {
            if (!terminated) {
                decoder.read(chunk.getBytes());
            }
        } catch (ProtocolException e) {
            terminate(e);
        }
    }

    private ReplyLimit limit() {
        Batch batch = unanswered.peek();
        return batch == null ? ReplyLimit.NONE : batch.limits[batch.replies.size()];
    }

    private void onReply(NodeReply reply) {
        Batch batch = unanswered.peek();
        if (batch == null) {
            pushListener.accept(reply);
            return;
        }
        String command = batch.commands[batch.replies.size()];
        batch.replies.add(reply.isError() ? NodeReply.error(renamed.redact(command, reply.error())) : reply);
        if (batch.replies.size() == batch.limits.length) {
            unanswered.remove();
            sendHeld();
            complete(batch, null);
        }
    }

    /**
     * Closes the connection and fails all pending requests.
     *
     * @param cause null if the connection was closed without an error
     */
    private void terminate(Throwable cause) {
        if (terminated) {
            return;
        }
        terminated = true;
        socket.close();
        held.forEach(waiting -> unanswered.add(waiting.batch));
        held.clear();
        while (!unanswered.isEmpty()) {
            complete(unanswered.remove(), NodeLostException.broken(address, cause));
        }
        closeCallback.run();
    }

    /**
     * Completes a batch. An exception from the caller's handler must not abort the rest of the chunk, or all later
     * replies would be matched to the wrong requests.
     */
    private void complete(Batch batch, Throwable failure) {
        try {
            batch.promise.complete(batch.replies, failure);
        } catch (RuntimeException e) {
            LOG.error("Failed to handle a reply from the node at {}", address, e);
        }
    }

    SocketAddress localAddress() {
        return socket.localAddress();
    }

    SocketAddress remoteAddress() {
        return socket.remoteAddress();
    }

    /** Writes encoded commands to a socket. The writer can be reused at once. */
    public static Future<Void> write(NetSocket socket, RespWriter commands) {
        return socket.write(Buffer.buffer(commands.length()).appendBytes(commands.array(), 0, commands.length()));
    }
}
