package io.slotkeeper.bus.line;

import io.slotkeeper.bus.line.LineFrame.Kind;
import io.slotkeeper.core.codec.MalformedEncodingException;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetSocket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Routes messages between the handlers of this process and the control connections to other processes.
 *
 * <p>Each end of a connection announces the addresses that it serves, when it connects and whenever they change. If two
 * processes have two connections between them, the newest one is used.
 *
 * <p>The state is confined to one Vert.x context. Public methods may be called from any thread.
 */
final class Switchboard implements Lines {
    private static final Logger LOG = LoggerFactory.getLogger(Switchboard.class);
    private static final int LONGEST = 16 * 1024 * 1024;

    private final Context context;
    private final String process;
    private final Map<String, Extension> extensions = new HashMap<>();
    private final List<Line> lines = new ArrayList<>();
    /** The connections through which each address is reachable, newest last. */
    private final Map<String, List<Line>> routes = new HashMap<>();

    private final Map<String, Watcher> watchers = new HashMap<>();
    private final IncomingSeries incoming = new IncomingSeries();
    private final AtomicLong seriesBegun = new AtomicLong();
    private long lastNumber;
    /** The event loop thread of the context; null until the context has first run. */
    private volatile Thread thread;

    private record Watcher(Context context, Runnable arrived) {}

    /**
     * Creates a router without connections.
     *
     * @param process the ID of this process, which is unique across processes and restarts
     */
    Switchboard(Context context, String process) {
        this.context = context;
        this.process = process;
        context.runOnContext(v -> thread = Thread.currentThread());
    }

    // --- local handlers -----------------------------------------------------------------------------------------

    @Override
    public Registration hear(String address, Consumer<byte[]> listener) {
        return register(address, Extension.listening(caller(), listener));
    }

    @Override
    public void hearSeries(String address, Supplier<Consumer<byte[]>> listeners) {
        Context caller = caller();
        onContext(() -> incoming.hear(address, () -> Extension.listening(caller, listeners.get())));
        hear(IncomingSeries.sign(address), nothing -> {});
        hear(address, listeners.get());
    }

    @Override
    public Registration answer(String address, Function<byte[], Future<byte[]>> answers) {
        return register(address, new Extension(caller(), answers));
    }

    private Context caller() {
        return Objects.requireNonNullElse(Vertx.currentContext(), context);
    }

    private Registration register(String address, Extension extension) {
        onContext(() -> {
            extensions.put(address, extension);
            tellAll(LineFrame.about(Kind.SERVES, address));
        });
        return () -> onContext(() -> {
            if (extensions.remove(address, extension)) {
                tellAll(LineFrame.about(Kind.SERVES_NO, address));
            }
        });
    }

    @Override
    public void watch(String address, Runnable arrived) {
        Watcher watcher = new Watcher(caller(), arrived);
        onContext(() -> {
            watchers.put(address, watcher);
            if (routes.containsKey(address)) {
                arrived(address);
            }
        });
    }

    private void arrived(String address) {
        Watcher watcher = watchers.get(address);
        if (watcher != null) {
            watcher.context().runOnContext(v -> watcher.arrived().run());
        }
    }

    private void tellAll(LineFrame frame) {
        lines.forEach(line -> line.write(frame));
    }

    // --- messages and requests ----------------------------------------------------------------------------------

    @Override
    public void send(String address, byte[] message) {
        onContext(() -> {
            tellHere(address, () -> message);
            Collection<Line> there = reach(address);
            if (!there.isEmpty()) {
                byte[] encoded = new LineFrame(Kind.MESSAGE, 0, address, message).encode();
                there.forEach(line -> line.writeOrDrop(encoded));
            }
        });
    }

    private void tellHere(String address, Supplier<byte[]> message) {
        Extension here = extensions.get(address);
        if (here != null) {
            here.tell(message.get());
        }
    }

    @Override
    public Series series(String address) {
        return series(address, Optional.empty());
    }

    private Series series(String address, Optional<String> successor) {
        OutgoingSeries outgoing = new OutgoingSeries(address, seriesBegun.incrementAndGet(), successor);
        return new Series() {
            @Override
            public void send(byte[] whole) {
                write(Optional.empty(), () -> whole);
            }

            @Override
            public void repeat(byte[] brief, Supplier<byte[]> whole) {
                write(Optional.of(brief), whole);
            }

            private void write(Optional<byte[]> brief, Supplier<byte[]> whole) {
                onContext(() -> {
                    if (successor.filter(extensions::containsKey).isEmpty()) {
                        tellHere(address, whole);
                    }
                    outgoing.write(reach(address), brief, whole);
                });
            }

            @Override
            public Series unlessServed(String other) {
                return series(address, Optional.of(other));
            }
        };
    }

    @Override
    public Future<byte[]> ask(String address, byte[] question, long timeoutMillis) {
        Context caller = Vertx.currentContext();
        Promise<byte[]> promise = Promise.promise();
        onContext(() -> answerTo(address, question, timeoutMillis).onComplete(result -> {
            if (caller == null || caller == context) {
                promise.handle(result);
            } else {
                caller.runOnContext(v -> promise.handle(result));
            }
        }));
        return promise.future();
    }

    private Future<byte[]> answerTo(String address, byte[] question, long timeoutMillis) {
        Extension here = extensions.get(address);
        if (here != null) {
            return limited(serve(here, question), timeoutMillis);
        }
        Line line = best(address).orElse(null);
        if (line == null) {
            return Future.failedFuture(new LineException("no connected process serves " + address, false));
        }
        long number = ++lastNumber;
        Promise<byte[]> answer = Promise.promise();
        line.ask(new LineFrame(Kind.QUESTION, number, address, question), answer);
        return limited(answer.future(), timeoutMillis).onComplete(result -> line.forget(number));
    }

    /**
     * Selects the connection for a request: the newest one, preferring those that are not silent. A process that served
     * the address earlier may have died without closing its connection.
     */
    private Optional<Line> best(String address) {
        List<Line> all = List.copyOf(reach(address));
        return all.stream()
                .filter(line -> !line.isSilent())
                .reduce((one, later) -> later)
                .or(() -> all.stream().reduce((one, later) -> later));
    }

    private Future<byte[]> limited(Future<byte[]> answer, long timeoutMillis) {
        return TimeLimit.within(context.owner(), timeoutMillis, answer)
                .recover(failure -> Future.failedFuture(
                        failure instanceof TimeoutException
                                ? new LineException("no answer within " + timeoutMillis + " ms", true)
                                : failure));
    }

    /** Returns one connection to each process that serves the address. */
    private Collection<Line> reach(String address) {
        List<Line> known = routes.getOrDefault(address, List.of());
        if (known.size() < 2) {
            return known;
        }
        Map<String, Line> newest = new LinkedHashMap<>();
        known.forEach(line -> newest.put(line.process(), line));
        return newest.values();
    }

    /** Runs a local handler on the handler's context. The future completes on the router's context. */
    private Future<byte[]> serve(Extension extension, byte[] message) {
        Promise<byte[]> promise = Promise.promise();
        extension.context().runOnContext(v -> Future.succeededFuture(message)
                .compose(extension.answers())
                .onComplete(result -> onContext(() -> promise.handle(result))));
        return promise.future();
    }

    // --- connections --------------------------------------------------------------------------------------------

    /**
     * Adds a newly opened connection. Must be called on the router's context.
     *
     * @param rights the permissions of the remote process
     * @param patience the number of ticks without a received frame after which the connection is closed
     * @param introduced called once with the ID of the remote process, which may be this process; returns whether to
     *     keep the connection
     * @param closed called when the connection has closed, even if no greeting ever arrived
     */
    void connected(NetSocket socket, Rights rights, int patience, Predicate<String> introduced, Runnable closed) {
        Line line = new Line(context, socket, rights, patience);
        lines.add(line);
        socket.closeHandler(v -> {
            disconnected(line);
            closed.run();
        });
        socket.exceptionHandler(e -> LOG.debug("The connection to {} failed: {}", line, e.getMessage()));
        Framing.read(socket, LONGEST, bytes -> received(line, bytes, introduced));
        line.write(new LineFrame(Kind.GREETING, 0, process, LineFrame.FORMAT));
        extensions.keySet().forEach(address -> line.write(LineFrame.about(Kind.SERVES, address)));
    }

    private void received(Line line, byte[] bytes, Predicate<String> introduced) {
        if (line.isClosing()) {
            return;
        }
        line.heard();
        try {
            LineFrame frame = LineFrame.decode(bytes);
            if (!line.process().isEmpty()) {
                if (line.may(frame)) {
                    received(line, frame);
                }
            } else if (frame.kind() != Kind.GREETING || !Arrays.equals(frame.body(), LineFrame.FORMAT)) {
                LOG.warn("{} uses an incompatible protocol; agents and coordinators must be at most one release apart", line);
                line.close();
            } else if (!introduced.test(frame.address())) {
                line.close();
            } else {
                line.introduced(frame.address());
            }
        } catch (MalformedEncodingException e) {
            LOG.warn("Closing the connection to {}, which sent a malformed message: {}", line, e.getMessage());
            line.close();
        }
    }

    private void received(Line line, LineFrame frame) {
        switch (frame.kind()) {
            case SERVES -> serves(line, frame.address());
            case SERVES_NO -> {
                line.served().remove(frame.address());
                removeRoute(frame.address(), line);
            }
            case MESSAGE -> {
                Extension here = extensions.get(frame.address());
                if (here != null) {
                    incoming.listenerOf(line, frame).orElse(here).tell(frame.body());
                }
            }
            case QUESTION -> question(line, frame);
            case ANSWER, FAILURE, NOBODY -> line.answered(frame);
            case GREETING, ALIVE -> {
                // These frames only show that the connection is alive.
            }
        }
    }

    private void serves(Line line, String address) {
        if (line.served().add(address)) {
            List<Line> known = routes.computeIfAbsent(address, a -> new ArrayList<>());
            boolean first =
                    known.stream().noneMatch(other -> other.process().equals(line.process()) && !other.isSilent());
            known.add(line);
            if (first) {
                arrived(address);
            }
        }
    }

    private void question(Line line, LineFrame frame) {
        Extension here = extensions.get(frame.address());
        if (here == null) {
            line.write(LineFrame.nobody(frame.number()));
            return;
        }
        serve(here, frame.body())
                .onSuccess(answer -> line.write(LineFrame.reply(Kind.ANSWER, frame.number(), answer)))
                .onFailure(
                        failure -> line.write(LineFrame.failure(frame.number(), String.valueOf(failure.getMessage()))));
    }

    private void disconnected(Line line) {
        lines.remove(line);
        incoming.closed(line);
        line.served().forEach(address -> removeRoute(address, line));
        line.closed();
    }

    private void removeRoute(String address, Line line) {
        routes.computeIfPresent(address, (a, known) -> known.remove(line) && known.isEmpty() ? null : known);
    }

    /** Removes all handlers and closes all connections. Must be called on the router's context. */
    void close() {
        extensions.clear();
        List.copyOf(lines).forEach(Line::close);
    }

    /** Sends keepalives and closes idle connections. Must be called periodically on the router's context. */
    void tick() {
        List.copyOf(lines).forEach(Line::tick);
    }

    /**
     * Runs a task on the router's event loop. If the caller is already on that event loop, even on another context, the
     * task runs immediately: a command must not wait for the end of the current turn.
     */
    private void onContext(Runnable work) {
        if (Vertx.currentContext() == context || Thread.currentThread().equals(thread)) {
            work.run();
        } else {
            context.runOnContext(v -> work.run());
        }
    }
}
