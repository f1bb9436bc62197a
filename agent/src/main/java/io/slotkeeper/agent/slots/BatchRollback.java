package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.copy.MigrationTarget;
import io.slotkeeper.agent.handler.Retry;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.bus.connection.TimeLimit;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
 * {@code CLIENT UNPAUSE}, which would also end the pause of a switchover. Runs on the agent's event loop.
 */
final class BatchRollback {
    private static final Logger LOG = LoggerFactory.getLogger(BatchRollback.class);

    static final long PAUSE_MILLIS = 300;
    private static final long RENEW_MILLIS = 100;

    /** Limits the pause, because it also blocks writes to the source's other slots while the target is unresponsive. */
    private static final long MAX_PAUSE_MILLIS = 2_000;

    private static final int TRAILING_PROBES = 3;
    private static final RedisRequest PAUSE = RedisRequest.of("CLIENT", "PAUSE", Long.toString(PAUSE_MILLIS), "WRITE");

    private final Vertx vertx;
    private final NodeCommands node;
    private final MigrationTarget target;
    private final FailedBatches failed;
    private final SlotSet slots;

    BatchRollback(Vertx vertx, NodeCommands node, MigrationTarget target, FailedBatches failed, SlotSet slots) {
        this.vertx = vertx;
        this.node = node;
        this.target = target;
        this.failed = failed;
        this.slots = slots;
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
    Future<Void> runPaused() {
        long timer = vertx.setPeriodic(RENEW_MILLIS, due -> node.run(PAUSE));
        return TimeLimit.within(vertx, MAX_PAUSE_MILLIS, node.run(PAUSE).compose(paused -> run()))
                .onComplete(ended -> vertx.cancelTimer(timer))
                .onFailure(failure -> LOG.warn(
                        "Writes resume before a failed MIGRATE of slots {} is rolled back ({}). A key of that batch may"
                                + " reappear if a client deletes it before the next attempt.",
                        slots,
                        failure.getMessage()));
    }

    /** Rolls back whatever is pending. Completes at once if nothing is. */
    Future<Void> run() {
        return Retry.until(this::rollBackNextSlot).mapEmpty();
    }

    /** Rolls back one slot. Returns a value when no slot is left. */
    private Future<Optional<Boolean>> rollBackNextSlot() {
        return failed.pendingSlot(slots)
                .map(slot -> fence(slot).compose(fenced -> clean(slot)).map(Optional.<Boolean>empty()))
                .orElseGet(() -> Future.succeededFuture(Optional.of(true)));
    }

    private Future<Void> fence(int slot) {
        return failed.keyToFence(slot)
                .map(key -> target.fence(key).onSuccess(fenced -> failed.markFenced(slot)))
                .orElseGet(Future::succeededFuture);
    }

    private Future<Boolean> clean(int slot) {
        List<Buffer> keys = failed.keysToClean(slot);
        return existingOnSource(keys)
                .compose(target::existing)
                .compose(this::delete)
                .onSuccess(deleted -> {
                    if (deleted) {
                        failed.markCleaned(slot, keys);
                    }
                });
    }

    private Future<Boolean> delete(List<Buffer> copies) {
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
}
