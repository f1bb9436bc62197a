package io.slotkeeper.agent.gate;

import io.slotkeeper.core.slot.KeySlot;
import io.vertx.core.buffer.Buffer;

/**
 * Tracks the newest connection that has delivered keys for each slot. A slot has one source, which uses one connection
 * until a request times out and it opens another.
 *
 * <p>Data written to the old connection may arrive much later. By then the source has deleted those keys, and clients
 * may have changed them.
 */
final class SlotConnections {
    private static final int[] NONE = {};

    /** Allocated on first use, because most agents never import a key through the gate. */
    private int[] newest = NONE;

    private int connections;

    /** Returns the number for a new connection. */
    int nextConnectionNumber() {
        return ++connections;
    }

    /** Records that a connection delivers a key, and returns whether it is the newest connection for the key's slot. */
    boolean tryAdmit(int connection, Buffer key) {
        if (newest.length == 0) {
            newest = new int[KeySlot.SLOTS];
        }
        int slot = KeySlot.of(key.getBytes());
        newest[slot] = Math.max(newest[slot], connection);
        return newest[slot] == connection;
    }
}
