package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.bus.line.TimeLimit;
import io.slotkeeper.core.protocol.HistoryPoint;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.resp.RespWriter;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetSocket;
import java.util.Optional;

/**
 * Verifies that the target has not silently lost copied keys. The target counts evictions and {@code CLUSTER FLUSHSLOT}
 * calls. Both counters must have the same value at the end of the copy as at its start.
 */
final class TargetReceipt {
    /** The timeout of the final check. It is short because writes are paused meanwhile. */
    private static final int ASK_MILLIS = 100;
    /** The timeout if the target may evict keys, in which case the cutover cannot proceed without the check. */
    private static final int INSIST_MILLIS = 500;

    private final Vertx vertx;
    private final Losses before;

    /**
     * The target's counters of silent key losses.
     *
     * @param evicted the number of evicted keys
     * @param flushedSlots the command stats of Valkey's {@code CLUSTER FLUSHSLOT}, which change with every call
     */
    private record Losses(long evicted, String flushedSlots) {
        static RespWriter questions() {
            return new RespWriter().command("INFO", "stats").command("INFO", "commandstats");
        }

        static Losses of(InfoReply answers) {
            return new Losses(answers.number("evicted_keys", 0), answers.text("cmdstat_cluster|flushslot"));
        }
    }

    private TargetReceipt(Vertx vertx, Losses before) {
        this.vertx = vertx;
        this.before = before;
    }

    /** Reads the initial counters. Call it before the first key is sent. */
    static Future<TargetReceipt> open(Vertx vertx, NetSocket target) {
        return Dialogue.read(target, Losses.questions())
                .map(answers -> new TargetReceipt(vertx, Losses.of(InfoReply.parse(answers))));
    }

    /**
     * Compares the counters after the last key has arrived, and stops the pump.
     *
     * @param mayEvict whether the target has a {@code maxmemory}
     * @return the position in the target's replication history; empty if a target that cannot evict keys does not reply
     *     in time. Fails if keys may have been lost
     */
    Future<Optional<HistoryPoint>> collect(KeyPump pump, boolean mayEvict) {
        Future<InfoReply> answers = pump.endWith(Losses.questions().command("INFO", "replication"));
        return TimeLimit.within(vertx, mayEvict ? INSIST_MILLIS : ASK_MILLIS, answers)
                .compose(
                        this::read,
                        silent -> mayEvict
                                ? Future.failedFuture("the target did not reply in time to the check for evicted keys")
                                : Future.succeededFuture(Optional.empty()));
    }

    private Future<Optional<HistoryPoint>> read(InfoReply target) {
        Losses now = Losses.of(target);
        if (now.evicted() > before.evicted()) {
            return Future.failedFuture(MoveProblem.TARGET_OUT_OF_MEMORY.say("the target has evicted " + (now.evicted() - before.evicted()) + " keys during the copy, which may include copied keys"));
        }
        if (!now.equals(before)) {
            return Future.failedFuture("the target ran CLUSTER FLUSHSLOT or reset its stats during the copy");
        }
        return Future.succeededFuture(Optional.of(target.text("master_replid"))
                .filter(history -> !history.isEmpty())
                .map(history -> HistoryPoint.of(history, target.offset())));
    }
}
