package io.slotkeeper.simulation.loss;

import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.redis.Write;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Follows writes through slot migrations. A client's {@link Write} stands for one key in every slot that its node owns.
 * A migration adds a write to the target, which stands for all the source's keys in the migrated slots.
 */
final class SlotContents {
    /** The transfers, newest first. */
    private final Deque<Transfer> transfers = new ArrayDeque<>();

    /**
     * A write that puts another data set's keys into slots.
     *
     * @param source null for no keys
     * @param replaces whether the keys that were in the slots are deleted
     */
    private record Transfer(Write write, SlotSet slots, Write source, boolean replaces) {}

    void onTransfer(Write write, SlotSet slots, Write source, boolean replaces) {
        transfers.addFirst(new Transfer(write, slots, source, replaces));
    }

    /** Returns those of the slots in which a data set lacks the keys of a client's write. */
    SlotSet missing(Write data, Write write, SlotSet slots) {
        SlotSet open = slots;
        SlotSet missing = SlotSet.empty();
        for (Transfer transfer : transfers) {
            if (transfer.slots.intersects(open)
                    && Write.holds(data, transfer.write)
                    && !Write.holds(write, transfer.write)) {
                SlotSet part = open.intersect(transfer.slots);
                SlotSet absent = missing(transfer.source, write, part);
                open = open.minus(transfer.replaces ? part : part.minus(absent));
                missing = transfer.replaces ? missing.union(absent) : missing;
            }
        }
        return Write.holds(data, write) ? missing : missing.union(open);
    }
}
