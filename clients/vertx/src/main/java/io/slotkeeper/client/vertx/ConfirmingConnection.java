package io.slotkeeper.client.vertx;

import io.slotkeeper.client.CommandNames;
import io.slotkeeper.client.ConfirmingQueue;
import io.slotkeeper.client.ErrorReply;
import io.slotkeeper.client.WriteConfirmer;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VertxException;
import io.vertx.core.internal.ContextInternal;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.RedisConnection;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import io.vertx.redis.client.ResponseType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** A connection to one node that confirms its writes. Thread-safe, because all work runs on one event loop. */
final class ConfirmingConnection extends ForwardingConnection {
    @SuppressWarnings("deprecation") // Users' ACLs name PSETEX, and every server has it.
    private static final Map<String, Command> OWN_COMMANDS = Map.of(
            "WAIT", Command.WAIT, "PSETEX", Command.PSETEX, "UNLINK", Command.UNLINK, "COMMAND", Command.COMMAND);

    /** A marker and its {@code WAIT}. */
    private static final int MAX_OWN_COMMANDS = 3;

    private final Settings settings;
    private final String address;
    private final ConfirmingQueue queue;
    private boolean flushScheduled;
    private volatile boolean ended;

    /**
     * What the connections of one client share.
     *
     * @param maxWaiting the number of replies that a connection can wait for
     */
    record Settings(WriteConfirmer confirmer, ContextInternal eventLoop, int maxWaiting) {}

    /** Reports a request that was not sent, and may therefore be retried. */
    static final class NotSentException extends VertxException {
        private static final long serialVersionUID = 1L;

        NotSentException(String message) {
            super(message, true);
        }
    }

    ConfirmingConnection(RedisConnection node, String address, Settings settings) {
        super(node);
        this.settings = settings;
        this.address = address;
        this.queue = new ConfirmingQueue(
                settings.confirmer(), new NodeLink(), Math.max(1, settings.maxWaiting() - MAX_OWN_COMMANDS));
    }

    /** Returns whether the connection has broken, so that later requests need another one. */
    boolean hasEnded() {
        return ended;
    }

    @Override
    public Future<Response> send(Request request) {
        return enqueue(List.of(request), () -> delegate().send(request));
    }

    @Override
    public Future<List<Response>> batch(List<Request> requests) {
        return enqueue(requests, () -> delegate().batch(requests));
    }

    private <T> Future<T> enqueue(List<Request> requests, Supplier<Future<T>> operation) {
        QueuedRequest<T> entry = new QueuedRequest<>(requests, operation);
        settings.eventLoop().runOnContext(none -> {
            if (queue.size() >= settings.maxWaiting()) {
                entry.reject("the command was not sent, because too many commands wait for " + address);
                return;
            }
            queue.add(entry);
            scheduleFlush();
        });
        return entry.result.future();
    }

    /** Flushes after the tasks that are already waiting, so that their writes share one batch. */
    private void scheduleFlush() {
        if (!flushScheduled) {
            flushScheduled = true;
            settings.eventLoop().runOnContext(none -> {
                flushScheduled = false;
                queue.flush();
            });
        }
    }

    /** Returns the connection to its pool only when the last {@code WAIT} has been answered. */
    @Override
    public Future<Void> close() {
        Promise<Void> idle = Promise.promise();
        settings.eventLoop().runOnContext(none -> {
            queue.flush();
            queue.whenIdle(idle::complete);
        });
        return idle.future().compose(none -> delegate().close());
    }

    private final class QueuedRequest<T> implements ConfirmingQueue.Entry {
        private final List<String> names;
        private final Supplier<Future<T>> operation;
        private final Promise<T> result = settings.eventLoop().owner().promise();
        private Future<T> reply;
        private boolean held;

        QueuedRequest(List<Request> requests, Supplier<Future<T>> operation) {
            this.names = requests.stream().map(Requests::nameOf).toList();
            this.operation = operation;
        }

        @Override
        public List<String> names() {
            return names;
        }

        @Override
        public void send(boolean hold) {
            held = hold;
            reply = operation.get();
            reply.onComplete(answer -> {
                if (!hold || (held && answer.failed() && wroteNothing(FailedAttempt.of(answer.cause())))) {
                    held = false;
                    deliver();
                }
            });
        }

        private boolean wroteNothing(FailedAttempt failure) {
            return !failure.broken()
                    && IntStream.range(0, names.size())
                            .allMatch(i -> !CommandNames.isWrite(names.get(i))
                                    || ErrorReply.didNotRun(failure.errors().get(i)));
        }

        private void deliver() {
            if (reply.succeeded()) {
                result.tryComplete(reply.result());
            } else {
                result.tryFail(reply.cause());
            }
        }

        @Override
        public boolean isHeld() {
            return held;
        }

        @Override
        public void release() {
            if (held) {
                held = false;
                reply.onComplete(answer -> deliver());
            }
        }

        @Override
        public void fail(String message) {
            held = false;
            result.tryFail(new OutcomeUnknownException(message, reply.cause()));
        }

        @Override
        public void reject(String message) {
            result.tryFail(new NotSentException(message));
        }
    }

    private final class NodeLink implements ConfirmingQueue.Link {
        @Override
        public String address() {
            return address;
        }

        @Override
        public void send(List<List<String>> commands, Consumer<List<?>> callback) {
            List<Future<Response>> replies = new ArrayList<>();
            for (List<String> words : commands) {
                Request request = Request.cmd(OWN_COMMANDS.get(words.get(0)));
                words.stream().skip(1).forEach(request::arg);
                replies.add(delegate().send(request));
            }
            Future<Response> wait = replies.get(replies.size() - 1);
            wait.onComplete(answer -> {
                if (wait.failed() && endsConnection(FailedAttempt.of(wait.cause()))) {
                    ended = true;
                    queue.close("the connection to " + address + " broke ("
                            + wait.cause().getMessage() + ")");
                } else {
                    callback.accept(replies.stream().map(NodeLink::valueOf).toList());
                }
            });
        }

        private static boolean endsConnection(FailedAttempt failure) {
            return failure.broken() || failure.endsConnection();
        }

        private static Object valueOf(Future<Response> reply) {
            if (reply.failed()) {
                return reply.cause();
            }
            return plain(reply.result());
        }

        private static Object plain(Response value) {
            if (value == null) {
                return "";
            }
            if (value.type() == ResponseType.MULTI) {
                return value.isArray() ? value.stream().map(NodeLink::plain).toList() : List.of();
            }
            return value.type() == ResponseType.NUMBER ? value.toLong() : value;
        }

        @Override
        public void flush() {
            // Vert.x flushes by itself.
        }
    }
}
