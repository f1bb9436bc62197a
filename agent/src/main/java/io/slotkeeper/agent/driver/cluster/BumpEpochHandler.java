package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.handler.CommandHandler;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.EpochReply;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import java.util.List;

/**
 * Raises the node's config epoch above all epochs that it knows, unless it already has the highest. The command is
 * refused during a cutover: with a newer epoch the node would win the slots back, and their new owner would delete the
 * keys.
 */
final class BumpEpochHandler implements CommandHandler<AgentCommand.BumpEpoch> {
    private final NodeWatch node;
    private final CutoverPause pause;

    BumpEpochHandler(NodeWatch node, CutoverPause pause) {
        this.node = node;
        this.pause = pause;
    }

    /**
     * Takes the epoch from the reply, because a replica's reported state shows its primary's epoch instead of its own.
     */
    @Override
    public Future<Outcome> handle(AgentCommand.BumpEpoch command, Validity validity) {
        String conflict = pause.conflictWith(SlotSet.empty());
        if (!conflict.isEmpty()) {
            return Future.succeededFuture(Outcome.failed(conflict));
        }
        return node.runAndRefresh(List.of(RedisRequest.of("CLUSTER", "BUMPEPOCH")))
                .map(replies -> outcome(replies.get(0), command.above()).markFresh());
    }

    private static Outcome outcome(NodeReply reply, long above) {
        if (reply.isError()) {
            return Outcome.failed(reply.error());
        }
        return EpochReply.parse(reply.text()).orElse(0) > above
                ? Outcome.DONE
                : Outcome.failed("the node needs a config epoch above " + above + " but replied " + reply.text()
                        + "; it will take a higher epoch once it learns of a node that has one");
    }
}
