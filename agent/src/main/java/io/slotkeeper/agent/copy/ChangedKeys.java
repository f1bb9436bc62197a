package io.slotkeeper.agent.copy;

import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The set of keys that must be copied again, oldest first. It also tracks how much of the agent's small heap the key
 * names use.
 */
final class ChangedKeys {
    /** This many keys can be copied in one or two milliseconds, which is short enough for the write pause. */
    private static final int MAX_KEYS_DURING_PAUSE = 50;

    private static final long HIGH_WATER_BYTES = 2 << 20;
    /** The memory limit for key names: one third of the agent's heap. */
    private static final long MAX_BYTES = 16 << 20;
    /** The heap overhead of each entry, in addition to the name itself. */
    private static final int ENTRY_OVERHEAD_BYTES = 120;

    private final Set<ByteBuffer> names = new LinkedHashSet<>();
    private long bytes;

    void add(byte[] key) {
        if (names.add(ByteBuffer.wrap(key))) {
            bytes += key.length + ENTRY_OVERHEAD_BYTES;
        }
    }

    /** Removes and returns the oldest key. The set must not be empty. */
    byte[] removeOldest() {
        Iterator<ByteBuffer> oldest = names.iterator();
        ByteBuffer key = oldest.next();
        oldest.remove();
        bytes -= key.remaining() + ENTRY_OVERHEAD_BYTES;
        byte[] name = new byte[key.remaining()];
        key.get(name);
        return name;
    }

    void clear() {
        names.clear();
        bytes = 0;
    }

    int size() {
        return names.size();
    }

    boolean isEmpty() {
        return names.isEmpty();
    }

    /** Returns whether the keys are few enough to be copied while writes are paused. */
    boolean fitsInWritePause() {
        return names.size() <= MAX_KEYS_DURING_PAUSE;
    }

    /** Returns whether the names use so much memory that these keys must be copied before all others. */
    boolean isAboveHighWater() {
        return bytes >= HIGH_WATER_BYTES;
    }

    /** Returns whether the memory limit for key names is reached. */
    boolean isFull() {
        return bytes >= MAX_BYTES;
    }
}
