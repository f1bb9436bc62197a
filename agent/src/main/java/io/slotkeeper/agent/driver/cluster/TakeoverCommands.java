package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.Request;
import io.slotkeeper.agent.node.WatchedNode;
import io.slotkeeper.agent.slots.SlotCommands;
import io.slotkeeper.core.driver.cluster.Takeover;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The order of a takeover and of the commands that give a replica further slots. Valkey deletes the keys of all slots that it neither owns nor
 * imports in that moment, and Redis 8.4 some of them, so both get their slots before. A replica takes no marks: one of Valkey is lent those that it is
 * only to import within the transaction, at whose end it tells the others what it owns.
 */
final class TakeoverCommands {
    private TakeoverCommands() {}

    /** A list to which more may be added; {@code slots} is empty for a node that is no replica. */
    static List<Request> around(Request takeover, Optional<Takeover> slots, WatchedNode node) {
        List<Request> requests = new ArrayList<>();
        if (slots.isEmpty()) {
            requests.add(takeover);
            return requests;
        }
        Optional<NodeView> valkey = node.state().view().filter(NodeView::mayBeValkey);
        SlotSet lent = valkey.map(view -> lent(slots.get(), view, node.announcesAfterTransaction()))
                .orElse(SlotSet.empty());
        // One by one: a slot that has no owner fails its whole command, and the loan must end whatever gossip has
        // changed.
        lent.stream().mapToObj(SlotCommands::disown).forEach(requests::add);
        requests.addAll(SlotCommands.inParts("ADDSLOTS", lent));
        requests.addAll(SlotCommands.inParts("DELSLOTS", slots.get().disowned()));
        requests.addAll(SlotCommands.inParts("ADDSLOTS", slots.get().added()));
        boolean deletes = valkey.isPresent()
                || node.state().view().filter(NodeView::mayTrimAtTakeover).isPresent();
        requests.add(deletes ? requests.size() : 0, takeover);
        requests.addAll(SlotCommands.inParts("DELSLOTS", lent));
        return requests;
    }

    /** The awaited ones also when it was seen to import them: their marks may have gone since. */
    private static SlotSet lent(Takeover slots, NodeView view, boolean unheard) {
        return unheard ? slots.awaited().union(slots.unmarked(view.looseEnds().open())) : slots.awaited();
    }

    /** In a transaction the takeover's own error comes inside EXEC's array. */
    static String error(List<NodeReply> replies) {
        for (NodeReply reply : replies) {
            if (reply.isError()) {
                return reply.error();
            }
        }
        NodeReply exec = replies.get(replies.size() - 1);
        return IntStream.range(0, exec.size())
                .mapToObj(i -> exec.element(i).error())
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
    }
}
