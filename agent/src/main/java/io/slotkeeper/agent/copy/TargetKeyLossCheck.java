package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.copy.MigrationSockets.Connection;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.RedisAddress;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.bus.connection.TimeLimit;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.protocol.ReplicationPosition;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetSocket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Verifies that the target has not silently lost copied keys. The target counts evictions and {@code CLUSTER FLUSHSLOT}
 * calls. Both counters must have the same value at the end of the copy as at its start.
 *
 * @param cache whether the target may evict copied keys
 * @param before the target's statistics at the start
 */
record TargetKeyLossCheck(Vertx vertx, Connection target, boolean cache, InfoReply before) {
    /** The command stats of Valkey's {@code CLUSTER FLUSHSLOT}, which change with every call. */
    private static final String FLUSHED_SLOTS = "cmdstat_cluster|flushslot";

    /** The timeout of the final check. It is short because writes are paused meanwhile. */
    private static final int OPTIONAL_TIMEOUT_MILLIS = 100;
    /** The timeout if the target may evict keys, in which case the cutover cannot proceed without the check. */
    private static final int REQUIRED_TIMEOUT_MILLIS = 500;

    private static final String FLUSH_WATCH_NAME = "slotkeeper-flush-watch";
    /** A tracking prefix that matches no key, so that the server announces only flushes. */
    private static final String UNUSED_PREFIX = "slotkeeper:no such key";
    /** The first byte of a RESP3 push message. */
    private static final byte PUSH = '>';

    /** Reads the initial counters. Call it before the first key is sent. */
    static Future<TargetKeyLossCheck> start(Vertx vertx, Connection target, boolean cache) {
        return read(target).map(info -> new TargetKeyLossCheck(vertx, target, cache, info));
    }

    private static Future<InfoReply> read(Connection target) {
        return target.serving()
                .run(List.of(
                        RedisRequest.of("INFO", "stats"),
                        RedisRequest.of("INFO", "commandstats"),
                        RedisRequest.INFO_REPLICATION))
                .map(InfoReply::of);
    }

    /**
     * Compares the counters after the target has acknowledged the last key.
     *
     * @param mayEvict whether the target has a {@code maxmemory}
     * @return the position in the target's replication history; empty if a target that cannot evict keys does not reply
     *     in time. Fails if keys may have been lost
     */
    Future<Optional<ReplicationPosition>> verify(boolean mayEvict) {
        return TimeLimit.within(
                        vertx, mayEvict ? REQUIRED_TIMEOUT_MILLIS : OPTIONAL_TIMEOUT_MILLIS, read(target.resume()))
                .compose(
                        this::compare,
                        failure -> mayEvict
                                ? Future.failedFuture("the target did not reply in time to the check for evicted keys")
                                : Future.succeededFuture(Optional.empty()));
    }

    private Future<Optional<ReplicationPosition>> compare(InfoReply now) {
        long evicted = now.number("evicted_keys", 0) - before.number("evicted_keys", 0);
        if (!cache && evicted > 0) {
            return Future.failedFuture(MoveProblem.TARGET_OUT_OF_MEMORY.message(
                    "the target has evicted " + evicted + " keys during the copy, which may include copied keys"));
        }
        if (evicted < 0 || !now.text(FLUSHED_SLOTS).equals(before.text(FLUSHED_SLOTS))) {
            return Future.failedFuture("the target ran CLUSTER FLUSHSLOT or reset its stats during the copy");
        }
        return Future.succeededFuture(Optional.of(now.text("master_replid"))
                .filter(replicationId -> !replicationId.isEmpty())
                .map(replicationId -> ReplicationPosition.of(replicationId, now.offset())));
    }

    /**
     * Watches for a flush of the target, which would delete the keys that have already been copied. Since Redis 6, a server
     * announces a flush to every client that has enabled {@code CLIENT TRACKING}. If the target refuses tracking, flushes
     * are not detected.
     *
     * @param failureListener receives the reason when the target is flushed or the connection is closed
     * @return the connection, once no later flush can be missed
     */
    static Future<NetSocket> watchForFlush(
            MigrationSockets sockets, RedisAddress target, Consumer<String> failureListener) {
        String[] tracking = {"CLIENT", "TRACKING", "ON", "BCAST", "PREFIX", UNUSED_PREFIX};
        return sockets.toTarget(target, FLUSH_WATCH_NAME)
                .compose(connection -> connection.takeResp3Socket(tracking))
                .onSuccess(socket -> {
                    socket.handler(chunk -> {
                        if (chunk.toString(StandardCharsets.ISO_8859_1).indexOf(PUSH) >= 0) {
                            failureListener.accept("the target's data set was flushed");
                        }
                    });
                    socket.closeHandler(end ->
                            failureListener.accept("the connection that watches the target for flushes was closed"));
                });
    }
}
