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
 * Makes the node the owner of slots whose previous owner is lost. {@code CLUSTER BUMPEPOCH} runs first, so that all
 * other nodes accept the claim from the first slot on. That includes the previous owner if it returns halfway through.
 * {@code CLUSTER SETSLOT … NODE} then runs for each slot.
 */
public final class TakeSlotsHandler implements OrderHandler<SlotOrder.TakeSlots> {
    private static final int BATCH = 500;

    private final NodeWatch node;
    private final NodeCommands marks;

    /**
     * @param marks a second connection to the same node, for slow commands
     */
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
                        Outcome.failed("the node is not a primary, so it cannot own slots; send the command to its primary")
                                .read());
            }
            SlotSet missing = order.slots().minus(view.get().slots());
            return missing.isEmpty()
                    ? Future.succeededFuture(Outcome.DONE.read())
                    : permit.demanded()
                            .compose(permitted -> claim(order, view.get().id(), missing), Outcome::givenUp);
        });
    }

    /**
     * Claims the slots. The caller must hold a valid permit: a primary that was replaced while it was suspended would
     * otherwise get a higher config epoch than its successor.
     */
    private Future<Outcome> claim(SlotOrder.TakeSlots order, NodeId self, SlotSet missing) {
        return node.run(NodeRequests.of("CLUSTER", "BUMPEPOCH"))
                .compose(bumped -> take(self, missing.stream().boxed().toList()))
                .compose(taken -> node.refresh())
                .map(refreshed -> verified(order));
    }

    /** Assigns the slots in batches, because the connection limits the number of pending commands. */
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
                : Outcome.failed("the node still does not own slots " + order.slots().minus(owned) + " after CLUSTER SETSLOT")
                        .read();
    }
}
