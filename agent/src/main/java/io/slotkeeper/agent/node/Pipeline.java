package io.slotkeeper.agent.node;

import io.slotkeeper.agent.RedisAddress;
import io.slotkeeper.resp.RespWriter;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.net.ProtocolException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends any number of commands on one open connection, without waiting, and gives each answer to who asked. All on the agent's event loop. */
final class Pipeline implements NodeCommands {
    private static final Logger LOG = LoggerFactory.getLogger(Pipeline.class);

    /** As much as a server reads at a time. */
    private static final int WRITE_BYTES = 16 * 1024;

    /** Whoever gets it makes a copy, and a full heap ends the agent. */
    private static final long LONGEST_TEXT = Runtime.getRuntime().maxMemory() / 3;

    private final Thread eventLoop = Thread.currentThread();
    private final Context context = Vertx.currentContext();
    private final NetSocket socket;
    private final RedisAddress address;
    private final ReplyDecoder decoder = new ReplyDecoder(LONGEST_TEXT, this::keptBytes, this::answered);
    private final Deque<Batch> unanswered = new ArrayDeque<>();
    private Runnable ended = () -> {};
    private boolean over;

    /** Commands that were sent together. */
    private static final class Batch {
        /** For each, see {@link Request#keeping}. */
        final long[] keptBytes;

        final List<NodeReply> replies;
        final Promise<List<NodeReply>> promise = Promise.promise();

        Batch(int size) {
            keptBytes = new long[size];
            replies = new ArrayList<>(size);
        }
    }

    Pipeline(NetSocket socket, RedisAddress address) {
        this.socket = socket;
        this.address = address;
        socket.handler(this::received);
        socket.exceptionHandler(this::end);
        socket.closeHandler(closed -> end(null));
    }

    /** Calls back once, when the connection has ended and all that waited for an answer has failed. */
    void onEnd(Runnable then) {
        ended = then;
    }

    @Override
    public Future<List<NodeReply>> run(List<Request> requests) {
        if (!Thread.currentThread().equals(eventLoop)) {
            // Else commands could leave in another order than they wait in, and get each other's answers.
            return Future.future(
                    replies -> context.runOnContext(there -> run(requests).onComplete(replies)));
        }
        if (over) {
            return Future.failedFuture(NodeLostException.unconnected(address));
        }
        if (requests.isEmpty()) {
            return Future.succeededFuture(List.of());
        }
        Batch batch = new Batch(requests.size());
        unanswered.add(batch);
        RespWriter out = new RespWriter();
        int index = 0;
        for (Request request : requests) {
            batch.keptBytes[index++] = request.keptBytes();
            append(request, out);
        }
        write(out);
        return batch.promise.future();
    }

    /** Piece by piece: the names of a command's keys may take megabytes. */
    private void append(Request request, RespWriter out) {
        RespWriter words = request.words();
        out.begin(request.size());
        for (int from = 0; from < words.length(); from += WRITE_BYTES) {
            if (out.length() >= WRITE_BYTES) {
                write(out);
            }
            out.raw(words.array(), from, Math.min(WRITE_BYTES, words.length() - from));
        }
    }

    /** Whatever fails a write ends the connection too. */
    private void write(RespWriter out) {
        socket.write(Buffer.buffer(out.length()).appendBytes(out.array(), 0, out.length()));
        out.clear();
    }

    private void received(Buffer chunk) {
        try {
            if (!over) {
                decoder.read(chunk.getBytes());
            }
        } catch (ProtocolException e) {
            end(e);
        }
    }

    private long keptBytes() {
        Batch batch = unanswered.peek();
        return batch == null ? 0 : batch.keptBytes[batch.replies.size()];
    }

    private void answered(NodeReply reply) {
        Batch batch = unanswered.peek();
        if (batch == null) {
            end(new ProtocolException("it answers what nobody has asked"));
            return;
        }
        batch.replies.add(reply);
        if (batch.replies.size() == batch.keptBytes.length) {
            complete(unanswered.remove(), null);
        }
    }

    /** @param cause null when the connection was closed */
    private void end(Throwable cause) {
        if (over) {
            return;
        }
        over = true;
        socket.close();
        while (!unanswered.isEmpty()) {
            complete(unanswered.remove(), NodeLostException.broken(address, cause));
        }
        ended.run();
    }

    /** A fault of whoever waits must not cost the rest of a chunk: all later answers would go to the wrong questions. */
    private void complete(Batch batch, Throwable failure) {
        try {
            batch.promise.complete(batch.replies, failure);
        } catch (RuntimeException e) {
            LOG.error("An answer of the node at {} could not be handled", address, e);
        }
    }
}
