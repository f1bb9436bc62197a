package io.slotkeeper.agent.command;

import io.slotkeeper.agent.handler.Retry;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisRequest;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.function.Predicate;

/** Polls {@code INFO replication}. The second poll follows immediately, and later polls about every millisecond. */
final class ReplicationPoller {
    private final Vertx vertx;
    private final NodeCommands node;

    ReplicationPoller(Vertx vertx, NodeCommands node) {
        this.vertx = vertx;
        this.node = node;
    }

    /**
     * Polls at least once, until a reply matches or the timeout expires.
     *
     * @return the first matching reply, or the last reply after a timeout
     */
    Future<InfoReply> until(Predicate<InfoReply> condition, long timeoutNanos) {
        long start = System.nanoTime();
        return until(info -> condition.test(info) || System.nanoTime() - start >= timeoutNanos);
    }

    /** Returns the first matching reply. Each reply is tested once. */
    Future<InfoReply> until(Predicate<InfoReply> condition) {
        return poll().compose(first -> condition.test(first)
                ? Future.succeededFuture(first)
                : Retry.until(() -> poll().map(info -> Optional.of(info).filter(condition)), () -> vertx.timer(1)));
    }

    private Future<InfoReply> poll() {
        return node.run(RedisRequest.INFO_REPLICATION).map(ReplicationPoller::parse);
    }

    private static InfoReply parse(NodeReply reply) {
        return reply.info();
    }
}
