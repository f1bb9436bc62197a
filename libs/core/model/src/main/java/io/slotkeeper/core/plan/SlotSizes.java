package io.slotkeeper.core.plan;

import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotSet;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/** The memory usage of every slot, in bytes. Immutable. */
public final class SlotSizes {
    private final long[] bytes;
    private final long[] largestKeyBytes;

    /** Copies the size of each slot, and the size of its largest key. */
    public SlotSizes(IntToLongFunction bytes, IntToLongFunction largestKeyBytes) {
        this.bytes = IntStream.range(0, KeySlot.SLOTS).mapToLong(bytes).toArray();
        this.largestKeyBytes =
                IntStream.range(0, KeySlot.SLOTS).mapToLong(largestKeyBytes).toArray();
    }

    public long bytes(int slot) {
        return bytes[slot];
    }

    public long bytes(SlotSet slots) {
        return slots.stream().mapToLong(slot -> bytes[slot]).sum();
    }

    public long largestKeyBytes(int slot) {
        return largestKeyBytes[slot];
    }
}
