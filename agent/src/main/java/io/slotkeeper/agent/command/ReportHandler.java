package io.slotkeeper.agent.command;

import io.slotkeeper.agent.driver.PendingTakeovers;
import io.slotkeeper.agent.handler.CommandHandler;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.WatchedNode;
import io.slotkeeper.core.protocol.AgentCommand;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.Map;

/**
 * Probes the node and replies with its state. If the node is blocked, the reply marks the state as outdated. The leader
 * treats such a reply as proof that the node has not been promoted, so it is never sent while a takeover may be pending
 * at the node.
 */
final class ReportHandler implements CommandHandler<AgentCommand.Report> {
    private static final long WAIT_MILLIS = 1000;
    private static final Outcome OUTDATED =
            Outcome.DONE.markFresh().withStats(Map.of(AgentCommand.Report.OUTDATED, 1L));

    private final Vertx vertx;
    private final WatchedNode node;
    private final PendingTakeovers takeovers;

    ReportHandler(Vertx vertx, WatchedNode node, PendingTakeovers takeovers) {
        this.vertx = vertx;
        this.node = node;
        this.takeovers = takeovers;
    }

    @Override
    public Future<Outcome> handle(AgentCommand.Report command, Validity validity) {
        Promise<Outcome> outcome = Promise.promise();
        long timer = vertx.setTimer(WAIT_MILLIS, blocked -> {
            // Without a view, the agent cannot rule out a takeover sent by an earlier agent process.
            if (node.view().isPresent() && !takeovers.isAnyUnresolved()) {
                outcome.tryComplete(OUTDATED);
            }
        });
        node.refresh()
                .onComplete(done -> vertx.cancelTimer(timer))
                .onSuccess(read -> outcome.tryComplete(afterAnswer()))
                .onFailure(outcome::tryFail);
        return outcome.future();
    }

    private Outcome afterAnswer() {
        if (node.isViewFresh()) {
            takeovers.onFreshView();
            return Outcome.DONE.markFresh();
        }
        return takeovers.isAnyUnresolved()
                ? Outcome.unknown("the node is busy and may already have been promoted")
                        .markFresh()
                : OUTDATED;
    }
}
