package io.slotkeeper.agent.command;

import io.slotkeeper.agent.driver.PeerConnections;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.RedisAddress;
import io.slotkeeper.agent.node.TimerRequests;
import io.slotkeeper.core.agent.TimerHolder;
import io.slotkeeper.core.protocol.AgentCommand;
import io.vertx.core.Future;
import java.util.List;

/** Executes the commands about lease timers on another node. None of them needs the agent's own node, so none waits for it. */
record TimerHandlers(TimerHolder holder, PeerConnections peers) {
    Future<Outcome> hold(AgentCommand.HoldTimer command, Validity validity) {
        return Future.succeededFuture(
                outcome(holder.hold(command.target(), validity.guard()), "the timer may have expired"));
    }

    Future<Outcome> expire(AgentCommand.ExpireTimer command, Validity validity) {
        return Future.future(result -> holder.expire(
                command.runId(),
                validity.guard(),
                expired -> result.complete(outcome(expired, "the agent holds no timer on that process"))));
    }

    Future<Outcome> resumePrimary(AgentCommand.ResumePrimary command, Validity validity) {
        RedisAddress address =
                RedisAddress.tcp(command.primary().host(), command.primary().port());
        return peers.run(address, List.of(TimerRequests.STATISTICS))
                .compose(statistics -> {
                    long expired = TimerRequests.expiredIn(statistics.get(0));
                    return expired == 0
                            ? Future.succeededFuture(Outcome.DONE)
                            : validity.requireValid()
                                    .compose(valid -> peers.run(address, TimerRequests.resume(expired)))
                                    .map(replies -> Outcome.ofReplies(replies.subList(0, 1)));
                })
                .otherwise(failure -> Outcome.unknown(String.valueOf(failure.getMessage())))
                .map(Outcome::markFresh);
    }

    private static Outcome outcome(boolean done, String failure) {
        return (done ? Outcome.DONE : Outcome.failed(failure)).markFresh();
    }
}
