package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.driver.ClientPause;
import io.slotkeeper.agent.order.Outcome;
import io.slotkeeper.agent.order.Permit;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.SlotOrder;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;

/**
 * For which slots the clients' writes wait: between the end of their copy and the moment in which they are given away. Only who
 * speaks of these slots may have writes go on, since another leader may have committed meanwhile that they belong to the target.
 */
final class CopyPause {
    private final ClientPause writes;
    private SlotSet slots = SlotSet.empty();
    private long endsNanos;

    CopyPause(ClientPause writes) {
        this.writes = writes;
    }

    /** Why nothing else may be copied now; empty when it may. A pause that nobody ended has become a fence, or the node a replica. */
    String objection(SlotSet others) {
        boolean over = slots.isEmpty() || System.nanoTime() - endsNanos > 0;
        return over || slots.equals(others) ? "" : "writes wait until slots " + slots + " are given away";
    }

    /** Pauses writes; the outcome has the offset after the last of them. */
    Future<Outcome> begin(SlotOrder.CopySlots order, Permit permit) {
        slots = order.slots();
        long millis = order.limits().maxMillis() + SlotOrder.CopySlots.PAUSE_MILLIS;
        endsNanos = System.nanoTime() + millis * 1_000_000;
        return writes.pause(new Order.PauseWrites(millis), permit).onSuccess(paused -> endsNanos = writes.endsNanos());
    }

    /** How long the rest of the keys may take, so that enough of the pause is left to give the slots away. */
    long leftMillis() {
        return (endsNanos - System.nanoTime()) / 1_000_000 - SlotOrder.CopySlots.PAUSE_MILLIS;
    }

    /** Lets writes go on if they wait for these slots. */
    Future<Outcome> giveUp(SlotSet copied, Permit permit) {
        return slots.isEmpty() || !slots.equals(copied) ? Future.succeededFuture(Outcome.DONE) : end(permit);
    }

    /** The slots are given away. An agent that has just started cannot know whether writes wait for them. */
    Future<Outcome> over(SlotSet given, Permit permit) {
        if (slots.isEmpty()) {
            return permit.demanded().compose(permitted -> end(permit));
        }
        return slots.equals(given) ? end(permit) : Future.succeededFuture(Outcome.DONE);
    }

    private Future<Outcome> end(Permit permit) {
        return writes.resume(new Order.ResumeWrites(false), permit).onSuccess(done -> slots = SlotSet.empty());
    }
}
