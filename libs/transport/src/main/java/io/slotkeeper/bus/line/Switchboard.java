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
 * Connects what is served in this process with the lines to others. Each end tells the other what it serves, at once and
 * whenever that changes. Two processes may have two lines between them: the newest is used.
 *
 * <p>Its state belongs to one context; public methods may be called from any thread.
 */
final class Switchboard implements Lines {
    private static final Logger LOG = LoggerFactory.getLogger(Switchboard.class);
    private static final int LONGEST = 16 * 1024 * 1024;

    private final Context context;
    private final String process;
    private final Map<String, Extension> extensions = new HashMap<>();
    private final List<Line> lines = new ArrayList<>();
    /** The lines on which an address can be reached, the newest last. */
    private final Map<String, List<Line>> routes = new HashMap<>();

    private final Map<String, Watcher> watchers = new HashMap<>();
    private final IncomingSeries incoming = new IncomingSeries();
    private final AtomicLong seriesBegun = new AtomicLong();
    private long lastNumber;
    /** That of the context, once it has run. */
    private volatile Thread thread;

    private record Watcher(Context context, Runnable arrived) {}

    /**
     * No lines yet.
     *
     * @param process names this process among all, also after a restart
     */
    Switchboard(Context context, String process) {
        this.context = context;
        this.process = process;
        context.runOnContext(v -> thread = Thread.currentThread());
    }

    // --- what this process serves -------------------------------------------------------------------------------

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

    // --- sending and asking -------------------------------------------------------------------------------------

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

    /** The process that came last, unless it is silent: who served the address before may have died without a word. */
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

    /** One line to each process that serves the address. */
    private Collection<Line> reach(String address) {
        List<Line> known = routes.getOrDefault(address, List.of());
        if (known.size() < 2) {
            return known;
        }
        Map<String, Line> newest = new LinkedHashMap<>();
        known.forEach(line -> newest.put(line.process(), line));
        return newest.values();
    }

    /** Runs what is served here on its own context, and completes on this one. */
    private Future<byte[]> serve(Extension extension, byte[] message) {
        Promise<byte[]> promise = Promise.promise();
        extension.context().runOnContext(v -> Future.succeededFuture(message)
                .compose(extension.answers())
                .onComplete(result -> onContext(() -> promise.handle(result))));
        return promise.future();
    }

    // --- lines --------------------------------------------------------------------------------------------------

    /**
     * Takes a new connection. Only on the context.
     *
     * @param rights what the other end may do
     * @param patience ticks without a word after which it is given up
     * @param introduced told once which process is at the other end, maybe this one; returns whether the line is wanted
     * @param closed called when the line is gone, also when it never was of use
     */
    void connected(NetSocket socket, Rights rights, int patience, Predicate<String> introduced, Runnable closed) {
        Line line = new Line(context, socket, rights, patience);
        lines.add(line);
        socket.closeHandler(v -> {
            disconnected(line);
            closed.run();
        });
        socket.exceptionHandler(e -> LOG.debug("The line to {} broke: {}", line, e.getMessage()));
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
                LOG.warn("{} speaks another protocol; run agents and coordinators of neighbouring releases", line);
                line.close();
            } else if (!introduced.test(frame.address())) {
                line.close();
            } else {
                line.introduced(frame.address());
            }
        } catch (MalformedEncodingException e) {
            LOG.warn("A message from {} could not be read: {}", line, e.getMessage());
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
                // That it came is all it says.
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

    /** Serves and reaches nobody from now on. Only on the context. */
    void close() {
        extensions.clear();
        List.copyOf(lines).forEach(Line::close);
    }

    /** Looks after all lines; to be called in a steady rhythm, on the context. */
    void tick() {
        List.copyOf(lines).forEach(Line::tick);
    }

    /** Another context of the same event loop is as good: an order must not wait for the end of the turn in which it is given. */
    private void onContext(Runnable work) {
        if (Vertx.currentContext() == context || Thread.currentThread().equals(thread)) {
            work.run();
        } else {
            context.runOnContext(v -> work.run());
        }
    }
}
