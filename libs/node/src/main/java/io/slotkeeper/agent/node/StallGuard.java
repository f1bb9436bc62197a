package io.slotkeeper.agent.node;

import io.slotkeeper.core.protocol.ReportedNodeState;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a primary that has stood still from acknowledging the writes that it was working on. A server that wakes up sends their replies although
 * its lease timers have expired, and it may have been replaced by then. Only closing the clients' connections drops those replies. Runs on the
 * agent's event loop.
 *
 * <p>The agent keeps renewing two timers on its own server:
 *
 * <pre>
 * timer      after       commands
 * defuser    half        wait once more, then cancel the other timer
 * guard      the length  pause writes, and disconnect all clients
 * </pre>
 *
 * <p>A server that runs thus cancels the guard by itself if the agent stalls. One that has stood still finds both timers expired, and runs the
 * guard while the defuser waits for the second time.
 *
 * <p>A slow command must not disconnect anyone, so the agent resets the guard's connection when a server that is not stopped fails to answer.
 * The server runs its timers before it notices that. The guard therefore begins by closing all connections whose address the kernel no longer
 * knows, which includes its own.
 */
public final class StallGuard {
    private static final Logger LOG = LoggerFactory.getLogger(StallGuard.class);

    /** Half of it must exceed two ticks of an idle server. */
    private static final long MIN_MILLIS = 600;

    private static final long MIN_TLS_MILLIS = 1500;
    private static final long RETRY_MILLIS = 1000;

    /** Servers before Redis 7.2 use the first address for a connection that was reset, and later ones the second. */
    private static final List<RedisRequest> STOP_IF_RESET = Stream.of("?:0", "")
            .map(address -> RedisRequest.of("CLIENT", "KILL", "ADDR", address, "SKIPME", "no"))
            .toList();

    /** What the guard proves about a server that does not answer. */
    public enum Proof {
        NONE,
        /** The guard has not expired yet. */
        PENDING,
        /** The server will acknowledge no more writes. */
        STOPPED
    }

    private final Vertx vertx;
    private final NodeWatch node;
    private final RedisAddress address;
    private final TimerSockets sockets;
    private final Supplier<Optional<Long>> leaseMillis;
    private Optional<Timers> armed = Optional.empty();
    private boolean running;

    /** Defusers whose timers have ended. Only a guard needs a new connection, because only closing it cancels the guard. */
    private final Deque<Defuser> idleDefusers = new ArrayDeque<>();

    private record Defuser(Pipeline connection, boolean singleThreaded) {}

    private int slot = -1;
    private String key = "";

    /** @param leaseMillis supplies the length of the shortest lease timer; empty while the node needs no guard */
    public StallGuard(Vertx vertx, NodeOptions options, NodeWatch node, Supplier<Optional<Long>> leaseMillis) {
        this.vertx = vertx;
        this.node = node;
        this.address = options.redis().isUnix() ? options.announcedAddress() : options.redis();
        this.sockets = new TimerSockets(vertx, options);
        this.leaseMillis = leaseMillis;
    }

    /** Called when the node's state may have changed. */
    public void onStateRead() {
        if (!running) {
            renew();
        }
    }

    /** A server with I/O threads may send its replies before the guard closes the connections. */
    public Proof proof() {
        return armed.filter(timers -> !timers.closed && timers.singleThreaded)
                .map(timers -> timers.hasExpired() ? Proof.STOPPED : Proof.PENDING)
                .orElse(Proof.NONE);
    }

    private void renew() {
        Optional<ReportedNodeState> primary =
                node.state().nodeState().filter(state -> !state.slots().isEmpty());
        Optional<Long> lease = leaseMillis.get();
        running = lease.isPresent() && primary.isPresent();
        if (!running) {
            replaceWith(Optional.empty());
            List.copyOf(idleDefusers).forEach(defuser -> defuser.connection.close());
            return;
        }
        if (slot < 0 || !primary.get().slots().contains(slot)) {
            slot = primary.get().slots().first();
            key = TimerRequests.keyOf(slot);
        }
        Timers next = new Timers(Math.max(lease.get(), sockets.isEncrypted() ? MIN_TLS_MILLIS : MIN_MILLIS));
        // A busy server may get the guard only after the first check, and then run a slow command.
        long timeout = vertx.setPeriodic(
                next.millis / 6, unanswered -> onSilence(primary.get().runId(), next));
        next.arm().onComplete(result -> {
            vertx.cancelTimer(timeout);
            if (result.failed()) {
                LOG.debug(
                        "The stall guard could not be armed: {}", result.cause().getMessage());
            }
            boolean interrupted = next.closed;
            replaceWith(Optional.of(next));
            if (result.failed()) {
                next.close();
            }
            vertx.setTimer(result.succeeded() ? next.millis * 5 / 12 : interrupted ? 1 : RETRY_MILLIS, due -> renew());
        });
    }

    private void onSilence(String runId, Timers next) {
        node.process().isStopped(runId).onSuccess(stopped -> {
            if (!stopped) {
                next.addressCached |= armed.filter(timers -> !timers.closed).isPresent();
                armed.ifPresent(Timers::cancel);
                next.cancel();
            }
        });
    }

    private void replaceWith(Optional<Timers> next) {
        armed.ifPresent(Timers::cancel);
        armed = next;
    }

    private Future<Defuser> takeDefuser() {
        if (!idleDefusers.isEmpty()) {
            return Future.succeededFuture(idleDefusers.remove());
        }
        return sockets.connect(address)
                .compose(open -> open.run(
                                sockets.afterLogin(RedisRequest.configGet("io-threads"), ServerPort.CLIENT_INFO))
                        .compose(replies -> {
                            // A proxy would not pass a reset on.
                            if (!TimerSockets.fromEnd(replies, 1)
                                    .text()
                                    .contains(":" + open.localAddress().port() + " laddr=")) {
                                open.close();
                                return Future.failedFuture("the server does not confirm a direct connection");
                            }
                            Defuser defuser = new Defuser(
                                    open,
                                    "1"
                                            .equals(TimerSockets.fromEnd(replies, 2)
                                                    .fields()
                                                    .get("io-threads")));
                            open.onClose(() -> idleDefusers.remove(defuser));
                            return Future.succeededFuture(defuser);
                        }));
    }

    /** A guard and its defuser. */
    private final class Timers {
        private final long millis;
        private Optional<Pipeline> guardConnection = Optional.empty();
        private long sentNanos;
        private boolean sent;
        private boolean closed;
        private boolean singleThreaded;

        /**
         * Whether an earlier guard may have run since the connection was opened. The server has then cached the
         * connection's address, and would miss a reset.
         */
        private boolean addressCached;

        Timers(long millis) {
            this.millis = millis;
        }

        Future<?> arm() {
            return sockets.connect(address)
                    .onSuccess(guard -> guardConnection = Optional.of(guard))
                    .compose(guard -> guard.run(sockets.afterLogin(TimerRequests.CLIENT_ID))
                            .compose(id -> armDefuser(TimerSockets.fromEnd(id, 1)))
                            .compose(defusing -> armGuard(guard)));
        }

        private Future<?> armDefuser(NodeReply guardId) {
            List<RedisRequest> timer = List.of(
                    TimerRequests.delay(key, millis / 2),
                    TimerRequests.delay(key, 1),
                    TimerRequests.cancel(guardId.text()));
            return takeDefuser().compose(defuser -> {
                singleThreaded = defuser.singleThreaded;
                return defuser.connection.runBoth(List.of(RedisRequest.PING), timer, ended -> {
                    if (ended.succeeded() && running) {
                        idleDefusers.add(defuser);
                    } else {
                        defuser.connection.close();
                    }
                });
            });
        }

        /**
         * The timer ends early if its command is denied, or the key's slot has moved. The transaction repeats that command, which
         * does not block there, so that the server discards the transaction in both cases.
         */
        private Future<?> armGuard(Pipeline guard) {
            if (addressCached) {
                close();
                return Future.failedFuture("a slow command has interrupted the renewal");
            }
            List<RedisRequest> timer = new ArrayList<>(List.of(TimerRequests.delay(key, millis)));
            timer.addAll(STOP_IF_RESET);
            timer.addAll(List.of(
                    RedisRequest.MULTI,
                    TimerRequests.delay(key, 1),
                    TimerRequests.PAUSE,
                    TimerRequests.COUNT,
                    TimerRequests.DISCONNECT_CLIENTS,
                    RedisRequest.EXEC));
            sent = true;
            sentNanos = System.nanoTime();
            return guard.runBoth(List.of(RedisRequest.PING), timer, ended -> close());
        }

        boolean hasExpired() {
            return System.nanoTime() - sentNanos > millis * 1_000_000;
        }

        /** A guard that has expired is left to the server, because the agent may have stood still with it, and have woken first. */
        void cancel() {
            if (sent && !hasExpired()) {
                close();
            }
        }

        void close() {
            closed = true;
            guardConnection.ifPresent(Pipeline::close);
        }
    }
}
