package io.slotkeeper.agent.command;

import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.order.Retry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.function.Predicate;

/** Polls {@code INFO replication}. The second poll follows immediately, and later polls about every millisecond. */
final class Polling {
    private final Vertx vertx;
    private final NodeCommands node;

    Polling(Vertx vertx, NodeCommands node) {
        this.vertx = vertx;
        this.node = node;
    }

    /**
     * Polls at least once, until a reply matches or the timeout expires.
     *
     * @return the first matching reply, or the last reply after a timeout
     */
    Future<InfoReply> until(Predicate<InfoReply> fits, long nanos) {
        long start = System.nanoTime();
        return until(info -> fits.test(info) || System.nanoTime() - start >= nanos);
    }

    /** Returns the first matching reply. Each reply is tested once. */
    Future<InfoReply> until(Predicate<InfoReply> fits) {
        return ask().compose(first -> fits.test(first)
                ? Future.succeededFuture(first)
                : Retry.until(() -> ask().map(info -> Optional.of(info).filter(fits)), () -> vertx.timer(1)));
    }

    private Future<InfoReply> ask() {
        return node.run(NodeRequests.INFO_REPLICATION).map(Polling::parse);
    }

    private static InfoReply parse(NodeReply reply) {
        return InfoReply.parse(reply.text());
    }
}
