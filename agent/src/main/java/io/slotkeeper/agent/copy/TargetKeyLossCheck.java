package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.bus.connection.TimeLimit;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.protocol.ReplicationPosition;
import io.slotkeeper.resp.RespWriter;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetSocket;
import java.util.Optional;

/**
 * Verifies that the target has not silently lost copied keys. The target counts evictions and {@code CLUSTER FLUSHSLOT}
 * calls. Both counters must have the same value at the end of the copy as at its start.
 */
final class TargetKeyLossCheck {
    /** The timeout of the final check. It is short because writes are paused meanwhile. */
    private static final int OPTIONAL_TIMEOUT_MILLIS = 100;
    /** The timeout if the target may evict keys, in which case the cutover cannot proceed without the check. */
    private static final int REQUIRED_TIMEOUT_MILLIS = 500;

    private final Vertx vertx;
    private final LossCounters before;
    private final boolean cache;

    /**
     * The target's counters of silent key losses.
     *
     * @param evicted the number of evicted keys
     * @param flushedSlots the command stats of Valkey's {@code CLUSTER FLUSHSLOT}, which change with every call
     */
    private record LossCounters(long evicted, String flushedSlots) {
        static RespWriter infoCommands() {
            return new RespWriter().command("INFO", "stats").command("INFO", "commandstats");
        }

        static LossCounters of(InfoReply replies) {
            return new LossCounters(replies.number("evicted_keys", 0), replies.text("cmdstat_cluster|flushslot"));
        }
    }

    private TargetKeyLossCheck(Vertx vertx, LossCounters before, boolean cache) {
        this.vertx = vertx;
        this.cache = cache;
        this.before = before;
    }

    /**
     * Reads the initial counters. Call it before the first key is sent.
     *
     * @param cache whether the target may evict copied keys
     */
    static Future<TargetKeyLossCheck> start(Vertx vertx, NetSocket target, boolean cache) {
        return RawCommands.sendAndReadAll(target, LossCounters.infoCommands())
                .map(replies -> new TargetKeyLossCheck(vertx, LossCounters.of(InfoReply.parse(replies)), cache));
    }

    /**
     * Compares the counters after the last key has arrived, and stops the pump.
     *
     * @param mayEvict whether the target has a {@code maxmemory}
     * @return the position in the target's replication history; empty if a target that cannot evict keys does not reply
     *     in time. Fails if keys may have been lost
     */
    Future<Optional<ReplicationPosition>> verify(KeyPump pump, boolean mayEvict) {
        Future<InfoReply> replies =
                pump.finishWithInfo(LossCounters.infoCommands().command("INFO", "replication"));
        return TimeLimit.within(vertx, mayEvict ? REQUIRED_TIMEOUT_MILLIS : OPTIONAL_TIMEOUT_MILLIS, replies)
                .compose(
                        this::compare,
                        failure -> mayEvict
                                ? Future.failedFuture("the target did not reply in time to the check for evicted keys")
                                : Future.succeededFuture(Optional.empty()));
    }

    private Future<Optional<ReplicationPosition>> compare(InfoReply target) {
        LossCounters now = LossCounters.of(target);
        if (!cache && now.evicted() > before.evicted()) {
            return Future.failedFuture(MoveProblem.TARGET_OUT_OF_MEMORY.message("the target has evicted "
                    + (now.evicted() - before.evicted()) + " keys during the copy, which may include copied keys"));
        }
        if (now.evicted() < before.evicted() || !now.flushedSlots().equals(before.flushedSlots())) {
            return Future.failedFuture("the target ran CLUSTER FLUSHSLOT or reset its stats during the copy");
        }
        return Future.succeededFuture(Optional.of(target.text("master_replid"))
                .filter(replicationId -> !replicationId.isEmpty())
                .map(replicationId -> ReplicationPosition.of(replicationId, target.offset())));
    }
}
