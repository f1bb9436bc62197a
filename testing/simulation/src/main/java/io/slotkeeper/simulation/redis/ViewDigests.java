package io.slotkeeper.simulation.redis;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.ViewDigest;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Computes the digest of each node's view of slot ownership. Every heartbeat needs the digest, so it is cached until
 * something changes.
 */
final class ViewDigests {
    private final Map<NodeId, CachedView> cache = new HashMap<>();

    private record CachedView(long signature, long digest, boolean ok) {}

    long of(FakeNode viewer, Collection<FakeNode> nodes) {
        return cachedView(viewer, nodes).digest;
    }

    /** Returns whether the node knows the owner of at least one slot. */
    boolean isOk(FakeNode viewer, Collection<FakeNode> nodes) {
        return cachedView(viewer, nodes).ok;
    }

    private CachedView cachedView(FakeNode viewer, Collection<FakeNode> nodes) {
        long signature = signature(viewer, nodes);
        CachedView known = cache.get(viewer.id);
        if (known == null || known.signature != signature) {
            Map<NodeId, SlotSet> ownership = ownership(viewer, nodes);
            boolean ok = ownership.values().stream().anyMatch(slots -> !slots.isEmpty());
            known = new CachedView(signature, ViewDigest.of(ownership), ok);
            cache.put(viewer.id, known);
        }
        return known;
    }

    private static long signature(FakeNode viewer, Collection<FakeNode> nodes) {
        long signature = viewer.known.size() + (viewer.believedOwner().isPresent() ? 1L << 32 : 0);
        for (FakeNode node : nodes) {
            signature = signature * 31 + node.configEpoch;
            signature = signature * 31 + node.slotsVersion();
        }
        return signature;
    }

    private static Map<NodeId, SlotSet> ownership(FakeNode viewer, Collection<FakeNode> nodes) {
        Map<NodeId, SlotSet> ownership = new HashMap<>();
        SlotSet taken = SlotSet.empty();
        List<FakeNode> strongestFirst = nodes.stream()
                .filter(n -> viewer.known.contains(n.id))
                .sorted(Comparator.comparingLong((FakeNode n) -> n.configEpoch)
                        .reversed()
                        .thenComparing(n -> n.id))
                .toList();
        for (FakeNode node : strongestFirst) {
            ownership.put(node.id, node.slots.minus(taken));
            taken = taken.union(node.slots);
        }
        viewer.believedOwner().ifPresent(believed -> {
            ownership.merge(believed.former().id, believed.slots(), SlotSet::union);
            ownership.computeIfPresent(believed.present().id, (owner, slots) -> slots.minus(believed.slots()));
        });
        return ownership;
    }
}
