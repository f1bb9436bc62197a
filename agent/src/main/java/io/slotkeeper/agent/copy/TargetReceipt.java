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
 * The target's word that the keys of a copy are still there. It counts the ways in which it loses keys without telling anybody: those
 * counts must be the same when the copy ends as when it began.
 */
final class TargetReceipt {
    /** Writes wait for the answer. */
    private static final int ASK_MILLIS = 100;
    /** The same where nothing can be switched without it. */
    private static final int INSIST_MILLIS = 500;

    private final Vertx vertx;
    private final Losses before;

    /**
     * What a target has counted.
     *
     * @param evicted keys that it has evicted
     * @param flushedSlots its statistics of Valkey's {@code CLUSTER FLUSHSLOT}, which change with every call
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

    /** Before the first key is sent. */
    static Future<TargetReceipt> open(Vertx vertx, NetSocket target) {
        return Dialogue.read(target, Losses.questions())
                .map(answers -> new TargetReceipt(vertx, Losses.of(InfoReply.parse(answers))));
    }

    /**
     * When the last key has arrived; the pump copies none afterwards.
     *
     * @param mayEvict the target has a {@code maxmemory}
     * @return where the target's history is; empty when one that cannot evict keys does not say so in time. Fails when keys may be gone
     */
    Future<Optional<HistoryPoint>> collect(KeyPump pump, boolean mayEvict) {
        Future<InfoReply> answers = pump.endWith(Losses.questions().command("INFO", "replication"));
        return TimeLimit.within(vertx, mayEvict ? INSIST_MILLIS : ASK_MILLIS, answers)
                .compose(
                        this::read,
                        silent -> mayEvict
                                ? Future.failedFuture("the target does not say whether it has evicted keys")
                                : Future.succeededFuture(Optional.empty()));
    }

    private Future<Optional<HistoryPoint>> read(InfoReply target) {
        Losses now = Losses.of(target);
        if (now.evicted() > before.evicted()) {
            return Future.failedFuture(MoveProblem.TARGET_OUT_OF_MEMORY.say("the target has evicted "
                    + (now.evicted() - before.evicted()) + " keys while copies came in, and those may be among them"));
        }
        if (!now.equals(before)) {
            return Future.failedFuture("the target has deleted the keys of a slot, or its statistics");
        }
        return Future.succeededFuture(Optional.of(target.text("master_replid"))
                .filter(history -> !history.isEmpty())
                .map(history -> HistoryPoint.of(history, target.offset())));
    }
}
