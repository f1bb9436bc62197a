package io.slotkeeper.transfer.backup;

import io.slotkeeper.transfer.node.KeyText;
import java.util.ArrayList;
import java.util.List;

/** Counts keys and remembers the first few names for a message. Thread-safe. */
final class KeySample {
    private static final int MAX_NAMES = 5;

    private final List<String> names = new ArrayList<>();
    private long count;

    synchronized void add(byte[] name) {
        if (count++ < MAX_NAMES) {
            names.add(KeyText.of(name));
        }
    }

    synchronized long count() {
        return count;
    }

    /** Returns, for example, {@code 2 keys (a, b)}. */
    @Override
    public synchronized String toString() {
        return count
                + (count == 1 ? " key (" : " keys (")
                + String.join(", ", names)
                + (count > names.size() ? ", ...)" : ")");
    }
}
