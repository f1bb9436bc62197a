package io.slotkeeper.transfer.backup;

import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.transfer.rdb.RdbKey;
import java.util.concurrent.atomic.AtomicLongArray;

/** The RDB size of keys, by slot. It is a lower bound of the memory that they need on a server. Thread-safe. */
final class SlotBytes {
    private final AtomicLongArray bytes = new AtomicLongArray(KeySlot.SLOTS);

    void add(RdbKey key) {
        bytes.addAndGet(key.slot(), key.size());
    }

    long of(SlotSet slots) {
        return slots.stream().mapToLong(bytes::get).sum();
    }
}
