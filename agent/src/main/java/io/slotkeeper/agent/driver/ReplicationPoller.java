package io.slotkeeper.agent.driver;

import io.slotkeeper.agent.handler.Retry;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.function.Predicate;

/** Polls {@code INFO replication}. The second poll follows immediately, and later polls about every millisecond. */
public record ReplicationPoller(Vertx vertx, NodeCommands node) {
    /**
     * Polls at least once, until a reply matches or the timeout expires.
     *
     * @return the first matching reply, or the last reply after a timeout
     */
    public Future<InfoReply> until(Predicate<InfoReply> condition, long timeoutNanos) {
        long start = System.nanoTime();
        return until(info -> condition.test(info) || System.nanoTime() - start >= timeoutNanos);
    }

    /** Returns the first matching reply. Each reply is tested once. */
    public Future<InfoReply> until(Predicate<InfoReply> condition) {
        return node.readReplication()
                .compose(first -> condition.test(first)
                        ? Future.succeededFuture(first)
                        : Retry.until(
                                () -> node.readReplication()
                                        .map(info -> Optional.of(info).filter(condition)),
                                () -> vertx.timer(1)));
    }
}
