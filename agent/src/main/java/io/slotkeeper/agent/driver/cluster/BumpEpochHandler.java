package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.node.EpochReply;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.order.OrderHandler;
import io.slotkeeper.agent.order.Outcome;
import io.slotkeeper.agent.order.Permit;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import java.util.List;

/**
 * Gives the node a config epoch above all that it has heard of, unless it has the highest already. Not while it is about to give slots away:
 * with a newer claim it would win them back, and their new owner would delete the keys.
 */
final class BumpEpochHandler implements OrderHandler<Order.BumpEpoch> {
    private final NodeWatch node;
    private final CopyPause pause;

    BumpEpochHandler(NodeWatch node, CopyPause pause) {
        this.node = node;
        this.pause = pause;
    }

    /** The answer counts, not the node's view: there, a replica names the epoch of its primary instead of its own. */
    @Override
    public Future<Outcome> handle(Order.BumpEpoch order, Permit permit) {
        String objection = pause.objection(SlotSet.empty());
        if (!objection.isEmpty()) {
            return Future.succeededFuture(Outcome.failed(objection));
        }
        return node.runAndRead(List.of(NodeRequests.of("CLUSTER", "BUMPEPOCH")))
                .map(replies -> outcome(replies.get(0), order.above()).read());
    }

    private static Outcome outcome(NodeReply reply, long above) {
        if (reply.isError()) {
            return Outcome.failed(reply.error());
        }
        return EpochReply.parse(reply.text()).orElse(0) > above
                ? Outcome.DONE
                : Outcome.failed("the node has to have a config epoch above " + above + " and said " + reply.text()
                        + "; it takes a higher one as soon as it hears of a node that has one");
    }
}
