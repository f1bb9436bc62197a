package io.slotkeeper.agent.node;

import io.micrometer.core.instrument.Timer;
import io.slotkeeper.core.agent.TimerConnections;
import io.slotkeeper.core.protocol.TimerTarget;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Arms lease timers on the primary of the agent's node. Each timer has its own connection, because only closing it cancels a timer, and because
 * one lost packet would delay all renewals on a shared connection. Runs on the agent's event loop.
 */
public final class PrimaryTimers implements TimerConnections {
    /** Every renewal costs a handshake. */
    private static final long MIN_TLS_MILLIS = 1000;

    private static final RedisRequest NO_PAUSE = RedisRequest.of("CLIENT", "PAUSE", "0", "WRITE");

    private final TimerSockets sockets;
    private final LongSupplier processMinMillis;

    /** The client IDs of cancelled timers. The next renewal cancels them again, in case the reset was lost. */
    private final Set<String> cancelled = new LinkedHashSet<>();

    private Optional<TimerTarget> target = Optional.empty();
    private RedisAddress address;
    private String key = "";

    /** An expired timer, whose connection can be used again. A server that has reached {@code maxclients} accepts no other. */
    private Optional<ServerTimer> expired = Optional.empty();

    public PrimaryTimers(Vertx vertx, NodeOptions options, LongSupplier processMinMillis) {
        this.processMinMillis = processMinMillis;
        this.sockets = new TimerSockets(vertx, options);
    }

    @Override
    public long minMillis() {
        return Math.max(sockets.isEncrypted() ? MIN_TLS_MILLIS : 0, processMinMillis.getAsLong());
    }

    @Override
    public Timer arm(TimerTarget next, long millis, boolean checkFirst, Listener listener) {
        if (!target.equals(Optional.of(next))) {
            if (target.filter(known -> known.runId().equals(next.runId())).isEmpty()) {
                cancelled.clear();
                expired = Optional.empty();
            }
            target = Optional.of(next);
            address = RedisAddress.tcp(next.node().host(), next.node().port());
            key = TimerRequests.keyOf(next.slot());
        }
        ServerTimer timer = new ServerTimer(next, millis, listener);
        Future<Pipeline> connection = expired.flatMap(ServerTimer::takeConnection)
                .map(Future::succeededFuture)
                .orElseGet(() -> sockets.connect(address));
        expired = Optional.empty();
        connection.onSuccess(open -> timer.start(open, checkFirst));
        return timer;
    }

    private final class ServerTimer implements Timer {
        private final TimerTarget primary;
        private final long millis;
        private final Listener listener;
        private Optional<Pipeline> connection = Optional.empty();
        private Optional<String> clientId = Optional.empty();
        private boolean closed;

        ServerTimer(TimerTarget primary, long millis, Listener listener) {
            this.primary = primary;
            this.millis = millis;
            this.listener = listener;
        }

        void start(Pipeline open, boolean checkFirst) {
            connection = Optional.of(open);
            if (closed) {
                open.close();
                return;
            }
            listener.onConnected();
            if (!checkFirst) {
                send(open);
                return;
            }
            RedisRequest read = RedisRequest.of("XREAD", "STREAMS", key, "$");
            open.run(sockets.afterLogin(RedisRequest.INFO_SERVER, read, NO_PAUSE))
                    .onSuccess(replies -> {
                        if (isAccepted(replies.subList(replies.size() - 3, replies.size()))) {
                            checkCounting(open);
                        }
                    });
        }

        private void checkCounting(Pipeline open) {
            open.run(List.of(TimerRequests.COUNT, TimerRequests.DEDUCT)).onSuccess(replies -> {
                if (hasSucceeded(replies.subList(0, 1))) {
                    send(open);
                }
            });
        }

        private void send(Pipeline open) {
            List<String> repeated = List.copyOf(cancelled);
            List<RedisRequest> first = sockets.afterLogin();
            repeated.forEach(id -> first.add(TimerRequests.cancel(id)));
            first.addAll(List.of(RedisRequest.INFO_SERVER, TimerRequests.CLIENT_ID));
            List<RedisRequest> timer =
                    List.of(TimerRequests.delay(key, millis), TimerRequests.PAUSE, TimerRequests.COUNT);
            open.runBoth(first, timer, this::onEnded).onSuccess(replies -> {
                if (isAccepted(replies.subList(replies.size() - 2, replies.size()))) {
                    repeated.forEach(cancelled::remove);
                    clientId = Optional.of(TimerSockets.fromEnd(replies, 1).text());
                    // Renewals must not depend on a name server.
                    address = RedisAddress.tcp(
                            open.remoteAddress().hostAddress(), primary.node().port());
                    long hz = TimerSockets.fromEnd(replies, 2).info().number("configured_hz", 1);
                    listener.onArmed(1 + 1000 / Math.max(1, hz));
                }
            });
        }

        /** The first reply is that to {@code INFO server}. Another process says nothing about the target, so it counts as silence. */
        private boolean isAccepted(List<NodeReply> replies) {
            NodeReply server = replies.get(0);
            if (!server.isError() && !server.text().contains("run_id:" + primary.runId())) {
                takeConnection().ifPresent(Pipeline::close);
                return false;
            }
            return hasSucceeded(replies);
        }

        private boolean hasSucceeded(List<NodeReply> replies) {
            if (!closed) {
                replies.stream()
                        .filter(NodeReply::isError)
                        .findFirst()
                        .ifPresent(reply -> listener.onRefused(reply.error()));
            }
            return !closed && replies.stream().noneMatch(NodeReply::isError);
        }

        private void onEnded(AsyncResult<List<NodeReply>> result) {
            clientId = Optional.empty();
            if (closed) {
                return;
            }
            listener.onEnded();
            if (result.succeeded() && hasSucceeded(result.result()) && target.equals(Optional.of(primary))) {
                expired = Optional.of(this);
            } else {
                takeConnection().ifPresent(Pipeline::close);
            }
        }

        Optional<Pipeline> takeConnection() {
            Optional<Pipeline> taken = connection;
            connection = Optional.empty();
            return taken;
        }

        @Override
        public void cancel() {
            closed = true;
            clientId.ifPresent(cancelled::add);
            takeConnection().ifPresent(Pipeline::close);
        }
    }
}
