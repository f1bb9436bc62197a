package io.slotkeeper.agent.copy;

import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;

/** The keys that have to be copied again, each once and the oldest first, and how much of the agent's small heap their names take. */
final class ChangedKeys {
    /** So few keys are copied within a millisecond or two, while writes wait. */
    private static final int FEW = 50;

    private static final long MANY_BYTES = 2 << 20;
    /** A third of the heap. */
    private static final long MOST_BYTES = 16 << 20;
    /** What a name takes besides itself. */
    private static final int NAME_BYTES = 120;

    private final Set<ByteBuffer> names = new LinkedHashSet<>();
    private long bytes;

    void add(byte[] key) {
        if (names.add(ByteBuffer.wrap(key))) {
            bytes += key.length + NAME_BYTES;
        }
    }

    /** Only while there is one. */
    byte[] removeOldest() {
        Iterator<ByteBuffer> oldest = names.iterator();
        ByteBuffer key = oldest.next();
        oldest.remove();
        bytes -= key.remaining() + NAME_BYTES;
        byte[] name = new byte[key.remaining()];
        key.get(name);
        return name;
    }

    void clear() {
        names.clear();
        bytes = 0;
    }

    boolean isEmpty() {
        return names.isEmpty();
    }

    /** Writes may wait for them. */
    boolean areFew() {
        return names.size() <= FEW;
    }

    /** They go before all other keys. */
    boolean areMany() {
        return bytes >= MANY_BYTES;
    }

    /** There is no room for more. */
    boolean areTooMany() {
        return bytes >= MOST_BYTES;
    }
}
