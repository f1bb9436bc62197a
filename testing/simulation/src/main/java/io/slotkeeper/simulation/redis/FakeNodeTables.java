package io.slotkeeper.simulation.redis;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.machine.VirtualTime;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Simulates each node's cluster table: the nodes that it knows, and the slot claims that it has received. A node reacts
 * to gossip as follows.
 *
 * <ul>
 *   <li>An unknown node is mentioned: the node adds it, unless it has forgotten that node within the last minute.
 *   <li>The sender has forgotten a node: from 7.2 on, the receiver forgets it too for the rest of that minute, even
 *       after {@code CLUSTER MEET}. Only Valkey sends this to a node that it does not know.
 *   <li>The sender claims slots: the node removes them from all claims with a lower config epoch.
 *   <li>The sender owns no slots: before 7.2, the node keeps the sender's old claim.
 *   <li>The sender is a replica: the node drops the sender's claim. From 7.2 on, it assigns those slots to the sender's
 *       primary; on Redis, that can be the node itself.
 *   <li>A primary has become this node's replica: on Redis 7.2 and later, the node lists itself as a primary, even if
 *       it has become a replica meanwhile. It then has no slots, and keeps replicating.
 * </ul>
 */
final class FakeNodeTables {
    private static final long BAN_NANOS = 60_000_000_000L;

    /** The default {@code cluster-node-timeout}. */
    private static final long NODE_TIMEOUT_MICROS = 15_000_000;

    /** Pairs of nodes that know each other only at addresses that drop packets. */
    private final Set<Set<NodeId>> blackHoles = new HashSet<>();

    private final VirtualTime time;
    private final List<FakeNode> all;
    private Release release = Release.REDIS_7_0;

    FakeNodeTables(VirtualTime time, List<FakeNode> all) {
        this.time = time;
        this.all = all;
    }

    void release(Release other) {
        release = other;
    }

    /**
     * Runs {@code CLUSTER FORGET}, and returns whether the node accepts it. From 7.2 on, it also succeeds for a node
     * that is still banned.
     */
    boolean forget(FakeNode node, NodeId other) {
        return node.known.contains(other)
                ? forget(node, other, time.nanos() + BAN_NANOS)
                : release.isAtLeast(Release.REDIS_7_2) && isBanned(node, other);
    }

    private static boolean forget(FakeNode node, NodeId other, long untilNanos) {
        boolean forgets =
                !node.id.equals(other) && !node.primary.equals(Optional.of(other)) && node.known.remove(other);
        if (forgets) {
            node.bannedUntilNanos.put(other, untilNanos);
            node.seenSlots.remove(other);
            node.seenPrimaries.remove(other);
        }
        return forgets;
    }

    private boolean isBanned(FakeNode node, NodeId other) {
        return node.bannedUntilNanos.getOrDefault(other, Long.MIN_VALUE) > time.nanos();
    }

    /** Runs {@code CLUSTER MEET} with a node that is up. */
    void meet(FakeNode node, FakeNode other) {
        node.known.add(other.id);
        other.known.add(node.id);
        node.lost.remove(other.id);
        other.lost.remove(node.id);
        blackHoles.removeIf(pair -> pair.contains(node.id) && pair.contains(other.id) && !node.equals(other));
    }

    /**
     * Drops the packets between two nodes. No connection is refused, so they report the failure only after the node
     * timeout.
     */
    void blackHole(FakeNode one, FakeNode other) {
        blackHoles.add(Set.of(one.id, other.id));
        time.after(NODE_TIMEOUT_MICROS, () -> {
            if (isBlackHoled(one, other)) {
                one.lost.add(other.id);
                other.lost.add(one.id);
            }
        });
    }

    boolean isBlackHoled(FakeNode one, FakeNode other) {
        return !blackHoles.isEmpty() && !one.equals(other) && blackHoles.contains(Set.of(one.id, other.id));
    }

    /** Processes a gossip message. The receiver has already recorded the sender's config epoch. */
    void onGossip(FakeNode node, FakeNode sender) {
        if (sender.listedRole() == NodeRole.REPLICA) {
            node.seenPrimaries.remove(sender.id);
            dropClaim(node, sender);
        } else {
            node.seenPrimaries.add(sender.id);
            if (!sender.slots.isEmpty() || release.isAtLeast(Release.REDIS_7_2)) {
                recordClaim(node, sender.id, sender.slots);
            }
        }
        if (node.known.size() < all.size()) {
            all.stream()
                    .filter(other ->
                            sender.known.contains(other.id) && !other.addressTaken && !isBanned(node, other.id))
                    .forEach(other -> node.known.add(other.id));
        }
    }

    /** Processes the rest of a gossip message: the nodes that the sender has forgotten. */
    void onBans(FakeNode node, FakeNode sender) {
        boolean sendsBans = release == Release.VALKEY || sender.known.contains(node.id);
        if (sendsBans && release.isAtLeast(Release.REDIS_7_2)) {
            sender.bannedUntilNanos.values().removeIf(until -> until <= time.nanos());
            sender.bannedUntilNanos.forEach((other, until) -> forget(node, other, until));
        }
    }

    /**
     * Processes the first message from a new replica of this node, which the replica sent before it received any
     * gossip.
     */
    void onNewReplica(FakeNode node, FakeNode sender) {
        boolean misled =
                node.role == NodeRole.REPLICA && node.seenPrimaries.contains(sender.id) && !node.follows(sender);
        if (misled
                && release.promotesOnGossip()
                && node.seenEpoch(sender.id) <= NodeStateBuilder.claimedEpoch(sender)) {
            node.listedAsPrimary = true;
            node.configEpoch = NodeStateBuilder.claimedEpoch(sender);
        }
    }

    private void dropClaim(FakeNode node, FakeNode replica) {
        SlotSet claimed = node.seenSlots.remove(replica.id);
        if (claimed == null || !release.isAtLeast(Release.REDIS_7_2)) {
            return;
        }
        if (replica.primary.equals(Optional.of(node.id))) {
            if (release.promotesOnGossip()) {
                node.selfClaim(claimed);
            }
        } else {
            replica.primary
                    .filter(node.known::contains)
                    .ifPresent(primary -> node.seenSlots.merge(primary, claimed, SlotSet::union));
        }
    }

    /** Records a claim, with the owner's config epoch as this node last saw it. */
    void recordClaim(FakeNode node, NodeId owner, SlotSet slots) {
        if (slots.equals(node.seenSlots.get(owner))) {
            return;
        }
        long epoch = node.seenEpoch(owner);
        SlotSet won = node.configEpoch >= epoch && slots.intersects(node.slots) ? slots.minus(node.slots) : slots;
        node.seenSlots.remove(owner);
        for (Map.Entry<NodeId, SlotSet> claim : node.seenSlots.entrySet()) {
            if (!claim.getValue().intersects(slots)) {
                continue;
            }
            if (node.seenEpoch(claim.getKey()) < epoch) {
                claim.setValue(claim.getValue().minus(slots));
            } else {
                won = won.minus(claim.getValue());
            }
        }
        node.seenSlots.put(owner, won);
    }

    /** Makes a starting primary claim the slots for which it has keys but knows no owner. */
    static void claimUnownedSlots(FakeNode node, SlotSet withKeys) {
        node.selfClaim(node.seenSlots.values().stream().reduce(withKeys.minus(node.slots), SlotSet::minus));
    }

    /** Returns the owner of a slot according to one node. */
    static Optional<NodeId> ownerOf(int slot, FakeNode viewer) {
        return viewer.slots.contains(slot)
                ? Optional.of(viewer.id)
                : viewer.seenSlots.entrySet().stream()
                        .filter(claim -> claim.getValue().contains(slot))
                        .map(Map.Entry::getKey)
                        .findFirst();
    }
}
