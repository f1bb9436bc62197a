package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.copy.MigrationTarget;
import io.slotkeeper.agent.handler.Retry;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.bus.connection.TimeLimit;
import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Undoes a failed {@code MIGRATE}. The source still has the keys, and the target may have copies or receive them later.
 *
 * <pre>
 * where    step                                   reason
 * source   pause writes right after the failure   a client that deleted a key now would be redirected to its copy
 * gate     fence older connections                nothing from the failed call arrives afterwards
 * target   WATCH the copies                       detects any later write to them
 * source   check that it still has the keys       if so, no client was redirected for them before the WATCH
 * target   MULTI, DEL, EXEC                       aborts if a client has written a key since, however late it runs
 * </pre>
 *
 * <p>The deletion is safe without the pause. The pause is short, and is renewed while needed. It is never lifted by
 * {@code CLIENT UNPAUSE}, which would also end the pause of a switchover. What failed calls may have left on the target is kept
 * from one command to the next. Runs on the agent's event loop.
 */
final class BatchRollback {
    private static final Logger LOG = LoggerFactory.getLogger(BatchRollback.class);

    static final long PAUSE_MILLIS = 300;
    private static final long RENEW_MILLIS = 100;

    /** Limits the pause, because it also blocks writes to the source's other slots while the target is unresponsive. */
    private static final long MAX_PAUSE_MILLIS = 2_000;

    private static final int TRAILING_PROBES = 3;
    private static final RedisRequest PAUSE = RedisRequest.of("CLIENT", "PAUSE", Long.toString(PAUSE_MILLIS), "WRITE");
    private final Set<Buffer> timedOut = new HashSet<>();

    /** Keys that the target lacked before a failed call. While the source has such a key, a copy on the target is stale. */
    private final Set<Buffer> unconfirmed = new HashSet<>();

    /** By slot: keys whose copies on the target must be deleted before any key is sent. */
    private final Map<Integer, Set<Buffer>> toClean = new HashMap<>();

    /** By slot: one key of a call that may still be in transit. */
    private final Map<Integer, Buffer> toFence = new HashMap<>();

    private final Vertx vertx;
    private final NodeCommands node;

    BatchRollback(Vertx vertx, NodeCommands node) {
        this.vertx = vertx;
        this.node = node;
    }

    /**
     * Returns commands to pipeline behind a {@code MIGRATE}, so that they run before any client's commands. They pause
     * writes only if the {@code MIGRATE} left keys behind: reading a key that has moved returns {@code ASK}, which
     * aborts the transaction. A timeout leaves the last keys behind. Several keys are probed because clients may have
     * deleted some.
     */
    static List<RedisRequest> pauseIfKeysRemain(List<Buffer> keys) {
        return IntStream.range(0, keys.size())
                .filter(i -> i == 0 || i >= keys.size() - TRAILING_PROBES)
                .boxed()
                .flatMap(i -> Stream.of(
                        RedisRequest.MULTI, RedisRequest.of("PTTL").arg(keys.get(i)), PAUSE, RedisRequest.EXEC))
                .toList();
    }

    /** Runs the rollback right after a failure, and keeps the source's writes paused meanwhile. */
    Future<Void> runPaused(SlotSet slots, MigrationTarget target) {
        long timer = vertx.setPeriodic(RENEW_MILLIS, due -> node.run(PAUSE));
        return TimeLimit.within(vertx, MAX_PAUSE_MILLIS, node.run(PAUSE).compose(paused -> run(slots, target)))
                .onComplete(ended -> vertx.cancelTimer(timer))
                .onFailure(failure -> LOG.warn(
                        "Writes resume before a failed MIGRATE of slots {} is rolled back ({}). A key of that batch may"
                                + " reappear if a client deletes it before the next attempt.",
                        slots,
                        failure.getMessage()));
    }

    /** Rolls back whatever is pending. Completes at once if nothing is. */
    Future<Void> run(SlotSet slots, MigrationTarget target) {
        return Retry.until(() -> rollBackNextSlot(slots, target)).mapEmpty();
    }

    /** Rolls back one slot. Returns a value when no slot is left. */
    private Future<Optional<Boolean>> rollBackNextSlot(SlotSet slots, MigrationTarget target) {
        return Stream.concat(toFence.keySet().stream(), toClean.keySet().stream())
                .filter(slots::contains)
                .findFirst()
                .map(slot -> fence(slot, target)
                        .compose(fenced -> clean(slot, target))
                        .map(Optional.<Boolean>empty()))
                .orElseGet(() -> Future.succeededFuture(Optional.of(true)));
    }

    private Future<Void> fence(int slot, MigrationTarget target) {
        return toFence.containsKey(slot)
                ? target.fence(toFence.get(slot)).onSuccess(fenced -> toFence.remove(slot))
                : Future.succeededFuture();
    }

    private Future<Boolean> clean(int slot, MigrationTarget target) {
        List<Buffer> keys = List.copyOf(toClean.getOrDefault(slot, Set.of()));
        return existingOnSource(keys)
                .compose(target::existing)
                .compose(copies -> delete(copies, target))
                .onSuccess(deleted -> {
                    if (deleted) {
                        toClean.computeIfPresent(slot, (same, left) -> {
                            keys.forEach(left::remove);
                            return left.isEmpty() ? null : left;
                        });
                    }
                });
    }

    private Future<Boolean> delete(List<Buffer> copies, MigrationTarget target) {
        return copies.isEmpty()
                ? Future.succeededFuture(true)
                : target.watch(copies)
                        .compose(watched -> existingOnSource(copies))
                        .compose(target::deleteIfUnchanged);
    }

    /** Returns those of the keys that the source still has. */
    private Future<List<Buffer>> existingOnSource(List<Buffer> keys) {
        if (keys.isEmpty()) {
            return Future.succeededFuture(keys);
        }
        return node.run(RedisRequest.askingForEach("PTTL", keys)).compose(replies -> {
            List<Buffer> held = new ArrayList<>();
            for (int i = 0; i < keys.size(); i++) {
                NodeReply ttl = replies.get(2 * i + 1);
                if (ttl.isError() && !ttl.isError("ASK") && !ttl.isError("MOVED")) {
                    return Future.failedFuture("the node refused PTTL: " + ttl.error());
                }
                if (!ttl.isError() && !ttl.isMissingKey()) {
                    held.add(keys.get(i));
                }
            }
            return Future.succeededFuture(held);
        });
    }

    /** Records that the call for these keys, all of one slot, got no complete reply. */
    void markInterrupted(List<Buffer> keys) {
        timedOut.addAll(keys);
        Buffer shortest = Collections.min(keys, Comparator.comparingInt(Buffer::length));
        toFence.put(slotOf(shortest), shortest);
    }

    /** Records that the target may hold copies of these keys while the source still has them. */
    void markPossiblyStale(List<Buffer> keys) {
        unconfirmed.addAll(keys);
        keys.forEach(key ->
                toClean.computeIfAbsent(slotOf(key), slot -> new HashSet<>()).add(key));
    }

    void markMoved(List<Buffer> keys) {
        keys.forEach(timedOut::remove);
        keys.forEach(unconfirmed::remove);
    }

    /** Forgets the keys of these slots. Call it when the source has no keys left in them. */
    void forget(SlotSet slots) {
        timedOut.removeIf(key -> slots.contains(slotOf(key)));
        unconfirmed.removeIf(key -> slots.contains(slotOf(key)));
    }

    boolean hasTimedOut(Buffer key) {
        return timedOut.contains(key);
    }

    boolean isUnconfirmed(Buffer key) {
        return unconfirmed.contains(key);
    }

    private static int slotOf(Buffer key) {
        return KeySlot.of(key.getBytes());
    }
}
