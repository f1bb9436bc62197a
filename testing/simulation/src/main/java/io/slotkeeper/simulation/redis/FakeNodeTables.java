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
 * Whom each node knows, and what it has heard them claim.
 *
 * <pre>
 * a node hears                         it
 * of one that it does not know         knows it, unless it has forgotten that one within the last minute
 * that the sender has forgotten one    from 7.2 on does the same, for the rest of that minute: also after CLUSTER MEET;
 *                                      only Valkey tells that to a node that it does not know
 * a claim of slots                     takes them from all claims with a lower config epoch
 * that the sender owns nothing         before 7.2 keeps its claim
 * that the sender is a replica         drops its claim; from 7.2 on gives it to the sender's primary, on Redis also to itself
 * that a primary has become its own    on Redis from 7.2 on calls itself a primary, also if it is a replica by now: it has no
 * replica                              slots then, and goes on replicating
 * </pre>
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

    /** {@code CLUSTER FORGET}. Returns whether the node does it; from 7.2 on also whether it has lately. */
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
            node.heardSlots.remove(other);
            node.heardPrimaries.remove(other);
        }
        return forgets;
    }

    private boolean isBanned(FakeNode node, NodeId other) {
        return node.bannedUntilNanos.getOrDefault(other, Long.MIN_VALUE) > time.nanos();
    }

    /** {@code CLUSTER MEET} of a node that is up. */
    void meet(FakeNode node, FakeNode other) {
        node.known.add(other.id);
        other.known.add(node.id);
        node.lost.remove(other.id);
        other.lost.remove(node.id);
        blackHoles.removeIf(pair -> pair.contains(node.id) && pair.contains(other.id) && !node.equals(other));
    }

    /** Two nodes lose each other without a refused connection, so they report it only after the node timeout. */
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

    /** A node gets a message of another, whose config epoch it has noted. */
    void hear(FakeNode node, FakeNode sender) {
        if (sender.listedRole() == NodeRole.REPLICA) {
            node.heardPrimaries.remove(sender.id);
            dropClaim(node, sender);
        } else {
            node.heardPrimaries.add(sender.id);
            if (!sender.slots.isEmpty() || release.isAtLeast(Release.REDIS_7_2)) {
                noteClaim(node, sender.id, sender.slots);
            }
        }
        if (node.known.size() < all.size()) {
            all.stream()
                    .filter(other -> sender.known.contains(other.id) && !other.usurped && !isBanned(node, other.id))
                    .forEach(other -> node.known.add(other.id));
        }
    }

    /** The rest of that message: whom its sender has forgotten. */
    void hearBans(FakeNode node, FakeNode sender) {
        boolean tells = release == Release.VALKEY || sender.known.contains(node.id);
        if (tells && release.isAtLeast(Release.REDIS_7_2)) {
            sender.bannedUntilNanos.values().removeIf(until -> until <= time.nanos());
            sender.bannedUntilNanos.forEach((other, until) -> forget(node, other, until));
        }
    }

    /** A node gets the first message of one that follows it, sent before that one has heard anything. */
    void hearFollower(FakeNode node, FakeNode sender) {
        boolean misled =
                node.role == NodeRole.REPLICA && node.heardPrimaries.contains(sender.id) && !node.follows(sender);
        if (misled && release.promotesByHearsay() && node.heardEpoch(sender.id) <= NodeViews.claimedEpoch(sender)) {
            node.passesForPrimary = true;
            node.configEpoch = NodeViews.claimedEpoch(sender);
        }
    }

    private void dropClaim(FakeNode node, FakeNode replica) {
        SlotSet claimed = node.heardSlots.remove(replica.id);
        if (claimed == null || !release.isAtLeast(Release.REDIS_7_2)) {
            return;
        }
        if (replica.primary.equals(Optional.of(node.id))) {
            if (release.promotesByHearsay()) {
                node.presume(claimed);
            }
        } else {
            replica.primary
                    .filter(node.known::contains)
                    .ifPresent(primary -> node.heardSlots.merge(primary, claimed, SlotSet::union));
        }
    }

    /** The claim has the config epoch that the node has last heard of its owner. */
    void noteClaim(FakeNode node, NodeId owner, SlotSet slots) {
        if (slots.equals(node.heardSlots.get(owner))) {
            return;
        }
        long epoch = node.heardEpoch(owner);
        SlotSet won = node.configEpoch >= epoch && slots.intersects(node.slots) ? slots.minus(node.slots) : slots;
        node.heardSlots.remove(owner);
        for (Map.Entry<NodeId, SlotSet> claim : node.heardSlots.entrySet()) {
            if (!claim.getValue().intersects(slots)) {
                continue;
            }
            if (node.heardEpoch(claim.getKey()) < epoch) {
                claim.setValue(claim.getValue().minus(slots));
            } else {
                won = won.minus(claim.getValue());
            }
        }
        node.heardSlots.put(owner, won);
    }

    /** A primary that starts with keys of slots takes those of which it knows no owner. */
    static void claimWhatIsNobodys(FakeNode node, SlotSet withKeys) {
        node.presume(node.heardSlots.values().stream().reduce(withKeys.minus(node.slots), SlotSet::minus));
    }

    /** Who a node thinks owns a slot. */
    static Optional<NodeId> ownerOf(int slot, FakeNode viewer) {
        return viewer.slots.contains(slot)
                ? Optional.of(viewer.id)
                : viewer.heardSlots.entrySet().stream()
                        .filter(claim -> claim.getValue().contains(slot))
                        .map(Map.Entry::getKey)
                        .findFirst();
    }
}
