package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.node.WatchedNode;
import io.slotkeeper.agent.order.OrderHandler;
import io.slotkeeper.agent.order.Outcome;
import io.slotkeeper.agent.order.Permit;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.SlotOrder;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;

/**
 * Withdraws the node's claim to slots that belong to another node. The node keeps its keys, whereas it would delete
 * them if it first learned of the owner by gossip.
 */
public final class DisownSlotsHandler implements OrderHandler<SlotOrder.DisownSlots> {
    private final WatchedNode node;

    public DisownSlotsHandler(WatchedNode node) {
        this.node = node;
    }

    @Override
    public Future<Outcome> handle(SlotOrder.DisownSlots order, Permit permit) {
        return node.refresh()
                .compose(read -> permit.demanded())
                .compose(permitted -> node.runAndRead(SlotCommands.unassign(claimed(order))))
                .map(replies -> claimed(order).isEmpty()
                        ? Outcome.DONE.read()
                        : Outcome.failed("the node still owns slots " + claimed(order))
                                .read());
    }

    private SlotSet claimed(SlotOrder.DisownSlots order) {
        return node.state().view().map(NodeView::slots).orElse(SlotSet.empty()).intersect(order.slots());
    }
}
