package io.slotkeeper.core.protocol;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.slot.SlotSet;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Computes a 64-bit digest of the slot owners, for comparing the views of nodes. The digest is the sum of the FNV-1a
 * hashes of {@code "<node id> <ranges>"} over all owners, so it does not depend on their order. Two views with the same
 * digest are treated as equal.
 */
public final class ViewDigest {
    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    private ViewDigest() {}

    /** Returns the digest of a slot assignment. Nodes without slots are ignored. */
    public static long of(Map<NodeId, SlotSet> ownership) {
        long digest = 0;
        for (Map.Entry<NodeId, SlotSet> owner : ownership.entrySet()) {
            if (!owner.getValue().isEmpty()) {
                digest += fnv1a(owner.getKey().hex() + " " + owner.getValue());
            }
        }
        return digest;
    }

    /** Returns the digest that a node reports when its view matches the slot map. */
    public static long of(SlotMap map) {
        return of(map.shards().stream()
                .collect(Collectors.toMap(shard -> shard.primary().id(), Shard::slots)));
    }

    /** Returns the digest of a set of nodes; 0 for the empty set. */
    public static long ofNodes(Collection<NodeId> nodes) {
        return nodes.stream().mapToLong(node -> fnv1a(node.hex())).sum();
    }

    /** Returns the digest of nodes and their IP addresses. */
    public static long ofHosts(Map<NodeId, String> hosts) {
        return hosts.entrySet().stream()
                .mapToLong(node -> fnv1a(node.getKey().hex() + " " + node.getValue()))
                .sum();
    }

    static long fnv1a(String text) {
        long hash = FNV_OFFSET;
        for (byte b : text.getBytes(StandardCharsets.UTF_8)) {
            hash = (hash ^ (b & 0xff)) * FNV_PRIME;
        }
        return hash;
    }
}
