package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.Request;
import io.slotkeeper.agent.order.OrderHandler;
import io.slotkeeper.agent.order.Outcome;
import io.slotkeeper.agent.order.Permit;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.SlotOrder;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/**
 * Makes the node the owner of slots whose owner is gone: {@code CLUSTER BUMPEPOCH}, so that every other node believes it from
 * the first slot on, the former owner too should it come back in the middle; then {@code CLUSTER SETSLOT … NODE} for each.
 */
public final class TakeSlotsHandler implements OrderHandler<SlotOrder.TakeSlots> {
    private static final int BATCH = 500;

    private final NodeWatch node;
    private final NodeCommands marks;

    /** @param marks another connection to the same node, for what takes long */
    public TakeSlotsHandler(NodeWatch node, NodeCommands marks) {
        this.node = node;
        this.marks = marks;
    }

    @Override
    public Future<Outcome> handle(SlotOrder.TakeSlots order, Permit permit) {
        return node.refresh().compose(read -> {
            Optional<NodeView> view = node.state().view().filter(v -> v.role() == NodeRole.PRIMARY);
            if (view.isEmpty()) {
                return Future.succeededFuture(
                        Outcome.failed("the node is no primary, so it can own no slots; order it to its primary")
                                .read());
            }
            SlotSet missing = order.slots().minus(view.get().slots());
            return missing.isEmpty()
                    ? Future.succeededFuture(Outcome.DONE.read())
                    : permit.demanded()
                            .compose(permitted -> claim(order, view.get().id(), missing), Outcome::givenUp);
        });
    }

    /** Only with a permit: a primary that was replaced while it stood still would outrank its successor. */
    private Future<Outcome> claim(SlotOrder.TakeSlots order, NodeId self, SlotSet missing) {
        return node.run(NodeRequests.of("CLUSTER", "BUMPEPOCH"))
                .compose(bumped -> take(self, missing.stream().boxed().toList()))
                .compose(taken -> node.refresh())
                .map(refreshed -> verified(order));
    }

    /** Batch after batch: the connection takes only so many commands at once. */
    private Future<Void> take(NodeId self, List<Integer> slots) {
        if (slots.isEmpty()) {
            return Future.succeededFuture();
        }
        int size = Math.min(BATCH, slots.size());
        List<Request> requests = slots.subList(0, size).stream()
                .map(slot -> NodeRequests.of("CLUSTER", "SETSLOT", Integer.toString(slot), "NODE", self.hex()))
                .toList();
        return marks.run(requests).compose(replies -> take(self, slots.subList(size, slots.size())));
    }

    private Outcome verified(SlotOrder.TakeSlots order) {
        SlotSet owned = node.state().view().map(NodeView::slots).orElse(SlotSet.empty());
        return owned.containsAll(order.slots())
                ? Outcome.DONE.read()
                : Outcome.failed("the node does not own " + order.slots().minus(owned) + " afterwards")
                        .read();
    }
}
