package io.slotkeeper.agent.command;

import io.slotkeeper.agent.slots.SlotCommands;
import io.slotkeeper.core.decide.Takeover;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.redis.client.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The order of a takeover and of the commands that give a replica further slots. Valkey deletes the keys of all slots that it neither owns nor
 * imports in that moment, so it gets them before. A replica takes no marks: those that it is only to import are lent to it within the transaction,
 * at whose end it tells the others what it owns.
 */
final class TakeoverCommands {
    private TakeoverCommands() {}

    /** A list to which more may be added; {@code slots} is empty for a node that is no replica. */
    static List<Request> around(Request takeover, Optional<Takeover> slots, boolean valkey) {
        List<Request> requests = new ArrayList<>();
        if (slots.isEmpty()) {
            requests.add(takeover);
            return requests;
        }
        // Also those that it was seen to import: their marks may have gone since.
        SlotSet lent = valkey ? slots.get().awaited() : SlotSet.empty();
        requests.addAll(SlotCommands.inParts("DELSLOTS", slots.get().disowned().union(lent)));
        requests.addAll(SlotCommands.inParts("ADDSLOTS", slots.get().added().union(lent)));
        requests.add(valkey ? requests.size() : 0, takeover);
        requests.addAll(SlotCommands.inParts("DELSLOTS", lent));
        return requests;
    }
}
