package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.handler.CommandHandler;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.WatchedNode;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;

/**
 * Withdraws the node's claim to slots that belong to another node. The node keeps its keys, whereas it would delete
 * them if it first learned of the owner by gossip.
 */
public final class DisownSlotsHandler implements CommandHandler<SlotCommand.DisownSlots> {
    private final WatchedNode node;

    public DisownSlotsHandler(WatchedNode node) {
        this.node = node;
    }

    @Override
    public Future<Outcome> handle(SlotCommand.DisownSlots command, Validity validity) {
        return node.refresh()
                .compose(read -> validity.requireValid())
                .compose(permitted -> node.runAndRefresh(SlotRequests.unassign(claimedSlots(command))))
                .map(replies -> claimedSlots(command).isEmpty()
                        ? Outcome.DONE.markFresh()
                        : Outcome.failed("the node still owns slots " + claimedSlots(command))
                                .markFresh());
    }

    private SlotSet claimedSlots(SlotCommand.DisownSlots command) {
        return node.slots().intersect(command.slots());
    }
}
