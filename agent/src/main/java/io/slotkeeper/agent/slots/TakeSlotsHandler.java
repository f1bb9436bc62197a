package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.handler.CommandHandler;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/**
 * Makes the node the owner of slots whose previous owner is lost. {@code CLUSTER BUMPEPOCH} runs first, so that all
 * other nodes accept the claim from the first slot on. That includes the previous owner if it returns halfway through.
 * {@code CLUSTER SETSLOT … NODE} then runs for each slot.
 */
public final class TakeSlotsHandler implements CommandHandler<SlotCommand.TakeSlots> {
    private static final int BATCH_SIZE = 500;

    private final NodeWatch node;
    private final NodeCommands slowConnection;

    /**
     * @param slowConnection a second connection to the same node, for slow commands
     */
    public TakeSlotsHandler(NodeWatch node, NodeCommands slowConnection) {
        this.node = node;
        this.slowConnection = slowConnection;
    }

    @Override
    public Future<Outcome> handle(SlotCommand.TakeSlots command, Validity validity) {
        return node.refresh().compose(read -> {
            Optional<ReportedNodeState> nodeState = node.view().filter(v -> v.role() == NodeRole.PRIMARY);
            if (nodeState.isEmpty()) {
                return Future.succeededFuture(Outcome.failed(
                                "the node is not a primary, so it cannot own slots; send the command to its primary")
                        .markFresh());
            }
            SlotSet missing = command.slots().minus(nodeState.get().slots());
            return missing.isEmpty()
                    ? Future.succeededFuture(Outcome.DONE.markFresh())
                    : validity.requireValid()
                            .compose(permitted -> claim(command, nodeState.get().id(), missing), Outcome::fromFailure);
        });
    }

    /**
     * Claims the slots. The caller must hold a valid permit: a primary that was replaced while it was suspended would
     * otherwise get a higher config epoch than its successor.
     */
    private Future<Outcome> claim(SlotCommand.TakeSlots command, NodeId self, SlotSet missing) {
        return node.run(RedisRequest.of("CLUSTER", "BUMPEPOCH"))
                .compose(bumped -> assign(self, missing.stream().boxed().toList()))
                .compose(taken -> node.refresh())
                .map(refreshed -> verifyOwnership(command));
    }

    /** Assigns the slots in batches, because the connection limits the number of pending commands. */
    private Future<Void> assign(NodeId self, List<Integer> slots) {
        if (slots.isEmpty()) {
            return Future.succeededFuture();
        }
        int size = Math.min(BATCH_SIZE, slots.size());
        List<RedisRequest> requests = slots.subList(0, size).stream()
                .map(slot -> RedisRequest.of("CLUSTER", "SETSLOT", Integer.toString(slot), "NODE", self.hex()))
                .toList();
        return slowConnection.run(requests).compose(replies -> assign(self, slots.subList(size, slots.size())));
    }

    private Outcome verifyOwnership(SlotCommand.TakeSlots command) {
        SlotSet owned = node.slots();
        return owned.containsAll(command.slots())
                ? Outcome.DONE.markFresh()
                : Outcome.failed("the node still does not own slots "
                                + command.slots().minus(owned) + " after CLUSTER SETSLOT")
                        .markFresh();
    }
}
