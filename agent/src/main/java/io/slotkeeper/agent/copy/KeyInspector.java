package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.node.FreeMemory;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.protocol.SlotCommand.CopySlots.Evictions;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Admits keys to a copy only if that harms neither node. The source holds a key a second time while it sends it, and the
 * target while it receives it. Either node would evict other keys for that, and no reply of the copy reveals it.
 *
 * <p>If a node has a memory limit, keys are therefore measured before they are read, a few dozen at a time and with all their
 * elements. Otherwise they pass without a query, unless they may be time series. Runs on the agent's event loop.
 */
final class KeyInspector {
    private static final int KEYS_PER_ROUND = 64;
    /** Several keys may use 1/n of the free memory, because their encoding on the target can be larger. */
    private static final int FREE_MEMORY_DIVISOR = 4;
    /** The memory that stays free on the source. It is small, because a migration relieves that node. */
    private static final long SOURCE_RESERVE_BYTES = 256 << 10;

    private static final String TIME_SERIES_TYPE = "TSDB-TYPE";

    private final NodeCommands source;
    private final NodeCommands target;
    private final Optional<Evictions> allowed;
    private final Runnable readyListener;
    private final Consumer<String> failureListener;
    private final Deque<MeasuredKey> waiting = new ArrayDeque<>();
    private final Deque<byte[]> admitted = new ArrayDeque<>();

    /** The free memory at the last reading; empty if it is no concern. */
    private Optional<FreeMemory> freeOnSource = Optional.empty();

    private Optional<FreeMemory> freeOnTarget = Optional.empty();
    private boolean hasTimeSeries;
    private boolean roundPending;
    /** Whether the pending round has taken keys from the supplier. */
    private boolean measuring;
    /** The size of the keys that the last round has admitted. */
    private long admittedBytes;

    private record MeasuredKey(Buffer name, long bytes) {}

    /**
     * @param readyListener called when {@link #next} should be called again
     * @param failureListener receives the reason why the copy must end
     */
    KeyInspector(
            NodeCommands source,
            NodeCommands target,
            Optional<Evictions> allowed,
            Runnable readyListener,
            Consumer<String> failureListener) {
        this.source = source;
        this.target = target;
        this.allowed = allowed;
        this.readyListener = readyListener;
        this.failureListener = failureListener;
    }

    /** Reads the modules and the limits. No key may be requested before that. */
    Future<Void> open() {
        return source.run(RedisRequest.of("INFO", "modules")).compose(modules -> {
            hasTimeSeries = modules.text().contains("module:name=timeseries,");
            return readMemory();
        });
    }

    /** Reads the limits again, because the operator may have set one. */
    void refresh() {
        if (!roundPending) {
            run(readMemory());
        }
    }

    /** Returns whether the target must not evict keys, and has a limit at which it might. */
    boolean isTargetLimited() {
        return freeOnTarget.isPresent();
    }

    /** Returns whether all keys that were taken from the supplier have been passed on. */
    boolean isEmpty() {
        return !measuring && waiting.isEmpty() && admitted.isEmpty();
    }

    /**
     * Returns the next key to copy; empty if none is ready.
     *
     * @param idle whether the target has acknowledged all earlier keys
     */
    Optional<byte[]> next(Supplier<Optional<byte[]>> keys, boolean idle) {
        if (!admitted.isEmpty()) {
            return Optional.of(admitted.remove());
        }
        if (isEmpty() && !isLimited() && !hasTimeSeries) {
            return keys.get();
        }
        if (!roundPending && waiting.isEmpty()) {
            measure(
                    Stream.generate(keys)
                            .limit(KEYS_PER_ROUND)
                            .takeWhile(Optional::isPresent)
                            .map(Optional::orElseThrow)
                            .toList(),
                    idle);
        } else if (!roundPending && idle) {
            run(readMemory().compose(read -> admit(true)));
        }
        return Optional.empty();
    }

    /** Returns why a value of this serialized size must not be sent. A module may report too low a size for its keys. */
    Optional<String> rejectionReason(long length) {
        return freeOnTarget.filter(free -> 2 * length > free.bytes()).map(free -> targetProblem(length, free));
    }

    private boolean isLimited() {
        return freeOnSource.isPresent() || freeOnTarget.isPresent();
    }

    private void measure(List<byte[]> keys, boolean idle) {
        if (keys.isEmpty()) {
            return;
        }
        measuring = true;
        Future<Void> rules = hasTimeSeries ? requireNoRules(source, keys) : Future.succeededFuture();
        Future<List<NodeReply>> sizes = source.run(
                keys.stream().map(key -> RedisRequest.memoryUsage(key, 0)).toList());
        run(Future.all(rules, sizes, readMemory()).compose(all -> {
            measuring = false;
            for (int i = 0; i < keys.size(); i++) {
                NodeReply size = sizes.result().get(i);
                if (size.isError()) {
                    return Future.failedFuture(MigrationErrors.ofSource("measure a key (MEMORY USAGE)", size.error()));
                }
                waiting.add(new MeasuredKey(Buffer.buffer(keys.get(i)), size.number()));
            }
            return admit(idle);
        }));
    }

    private void run(Future<Void> round) {
        roundPending = true;
        round.onComplete(
                done -> {
                    roundPending = false;
                    readyListener.run();
                },
                failure -> failureListener.accept(failure.getMessage()));
    }

    private Future<Void> readMemory() {
        Future<NodeReply> ofSource = source.run(RedisRequest.INFO_MEMORY);
        Future<NodeReply> ofTarget = target.run(RedisRequest.INFO_MEMORY)
                .compose(reply -> reply.isBusy()
                        ? Future.failedFuture(
                                "the target is running a long script (BUSY) or loading its data (LOADING)")
                        : Future.succeededFuture(reply));
        return Future.all(ofSource, ofTarget).map(both -> {
            freeOnSource = FreeMemory.parse(ofSource.result().text(), SOURCE_RESERVE_BYTES)
                    .filter(free -> free.evicts() && allowed.isEmpty());
            freeOnTarget = FreeMemory.parse(ofTarget.result().text())
                    .filter(free -> !free.evicts() || !allowed.equals(Optional.of(Evictions.SOURCE_AND_TARGET)));
            return null;
        });
    }

    /** Admits the keys that fit. A key that needs much of the free memory is sent alone. */
    private Future<Void> admit(boolean idle) {
        long room = Math.min(bytesOf(freeOnSource), bytesOf(freeOnTarget)) / FREE_MEMORY_DIVISOR;
        // Keys that were in flight may be missing from the readings.
        long inFlight = idle ? 0 : admittedBytes;
        admittedBytes = 0;
        if (idle) {
            Optional<String> problem = problemOf(waiting.element().bytes());
            if (problem.isPresent()) {
                return Future.failedFuture(problem.get());
            }
            admitNext();
        }
        while (!waiting.isEmpty()
                && inFlight + admittedBytes + waiting.element().bytes() <= room) {
            admitNext();
        }
        return Future.succeededFuture();
    }

    private void admitNext() {
        MeasuredKey key = waiting.remove();
        admittedBytes += key.bytes();
        admitted.add(key.name().getBytes());
    }

    private static long bytesOf(Optional<FreeMemory> free) {
        return free.map(FreeMemory::bytes).orElse(Long.MAX_VALUE);
    }

    private Optional<String> problemOf(long size) {
        return rejectionReason(size)
                .or(() -> freeOnSource
                        .filter(free -> size > free.bytes())
                        .map(free -> MoveProblem.SOURCE_OUT_OF_MEMORY.message("a key of " + size
                                + " bytes needs that much memory again while it is sent, but the source has room for only "
                                + free.bytes() + " bytes; beyond that " + free.consequence())));
    }

    private static String targetProblem(long size, FreeMemory free) {
        return MoveProblem.TARGET_OUT_OF_MEMORY.message("a key of " + size
                + " bytes needs twice that much memory while it is transferred, but the target has room for only "
                + free.bytes() + " bytes below its maxmemory; beyond that " + free.consequence());
    }

    /**
     * Fails with the name of the first time series that has a compaction rule, because RedisTimeSeries omits these rules from {@code DUMP}.
     * The target of a rule is in the same slot as its source.
     */
    static Future<Void> requireNoRules(NodeCommands node, List<byte[]> keys) {
        return node.run(keys.stream()
                        .map(key -> RedisRequest.of("TYPE").arg(key))
                        .toList())
                .map(types -> IntStream.range(0, keys.size())
                        .filter(i -> types.get(i).text().equals(TIME_SERIES_TYPE))
                        .mapToObj(keys::get)
                        .toList())
                .compose(series -> series.isEmpty() ? Future.succeededFuture() : checkRules(node, series));
    }

    private static Future<Void> checkRules(NodeCommands node, List<byte[]> series) {
        return node.run(series.stream()
                        .map(key -> RedisRequest.of("TS.INFO").arg(key))
                        .toList())
                .compose(replies -> {
                    for (int i = 0; i < replies.size(); i++) {
                        NodeReply info = replies.get(i);
                        if (info.isError()) {
                            return Future.failedFuture(
                                    MigrationErrors.ofSource("read a time series (TS.INFO)", info.error()));
                        }
                        if (info.field("rules")
                                .filter(rules -> rules.size() > 0)
                                .isPresent()) {
                            return Future.failedFuture(MoveProblem.COMPACTION_RULES.message("the time series "
                                    + new String(series.get(i), StandardCharsets.UTF_8)
                                    + " has compaction rules, which cannot be migrated"));
                        }
                    }
                    return Future.succeededFuture();
                });
    }
}
