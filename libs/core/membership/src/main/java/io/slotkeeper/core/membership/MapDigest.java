package io.slotkeeper.core.membership;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.protocol.ViewDigest;
import io.slotkeeper.core.slot.SlotSet;
import java.util.HashMap;
import java.util.Map;

/** Computes the {@link ViewDigest} that a node reports when its view of slot ownership matches a slot map. */
final class MapDigest {
    /** The version of the slot map that {@link #digest} belongs to. */
    private long version = -1;

    private long digest;

    /** Returns the digest of the leader's current slot map, which is computed once for each version. */
    long current(SlotMap map) {
        if (version != map.version()) {
            Map<NodeId, SlotSet> ownership = new HashMap<>();
            map.shards().forEach(shard -> ownership.put(shard.primary().id(), shard.slots()));
            digest = ViewDigest.of(ownership);
            version = map.version();
        }
        return digest;
    }

    /** Keeps the digest after a change of the slot map that has left all primaries and their slots alone. */
    void keep(SlotMap before, SlotMap after) {
        if (version == before.version()) {
            version = after.version();
        }
    }
}
