package io.slotkeeper.simulation.redis;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.FormerPrimary;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * The {@code CLUSTER} commands that change membership, replication and slot ownership in a {@link FakeRedisCluster}.
 */
public final class FakeClusterCommands {
    private final BiPredicate<FakeNode, FakeNode> connected;
    private final Map<NodeId, FakeNode> nodes;
    private final FakeReplication replication;
    private final FakeNodeTables tables;
    private final FakeGossip gossip;
    private FakeRedisCluster.Listener listener = new FakeRedisCluster.Listener() {};
    private Release release = Release.REDIS_7_0;
    private boolean forgetsFormer = true;

    FakeClusterCommands(
            BiPredicate<FakeNode, FakeNode> connected,
            Map<NodeId, FakeNode> nodes,
            FakeReplication replication,
            FakeNodeTables tables,
            FakeGossip gossip) {
        this.connected = connected;
        this.nodes = nodes;
        this.replication = replication;
        this.tables = tables;
        this.gossip = gossip;
    }

    void listen(FakeRedisCluster.Listener other) {
        listener = other;
    }

    void release(Release other) {
        release = other;
    }

    /** Injects a bug: a promoted node keeps accepting gossip from a former primary, which may have the newer claim. */
    public void keepFormerPrimaries() {
        forgetsFormer = false;
    }

    /** Runs {@code CLUSTER FORGET}, and returns whether the node accepts it. */
    public boolean forget(FakeNode node, NodeId other) {
        return tables.forget(node, other);
    }

    /** Expires all {@code CLUSTER FORGET} bans, as if a minute had passed. */
    public void expireBans() {
        nodes.values().forEach(node -> node.bannedUntilNanos.clear());
    }

    /** Runs {@code CLUSTER MEET}. */
    public void meet(FakeNode node, NodeId id) {
        FakeNode other = nodes.get(id);
        if (other != null && other.up) {
            tables.meet(node, other);
            gossip.scheduleSpread();
        }
    }

    /**
     * Makes the former addresses of both nodes drop packets, so that they exchange no gossip until a {@code CLUSTER
     * MEET}.
     */
    public void blackHole(FakeNode one, FakeNode other) {
        tables.blackHole(one, other);
    }

    /** Returns whether two nodes still try to reach each other at addresses that drop packets. */
    public boolean isBlackHoled(FakeNode one, FakeNode other) {
        return tables.isBlackHoled(one, other);
    }

    /** Runs {@code CLUSTER REPLICATE}, and returns whether the node accepts it. */
    boolean follow(FakeNode node, NodeId other) {
        FakeNode primary = nodes.get(other);
        boolean refused = node.listedRole() == NodeRole.PRIMARY && (!node.slots.isEmpty() || node.keys > 0);
        if (refused || !mayBeFollowed(node, other)) {
            return false;
        }
        if (isOfOtherShard(node, primary)) {
            replication.changeShard(node);
        }
        if (release != Release.VALKEY || !node.follows(primary)) {
            gossip.follow(node, primary);
        }
        replication.replicate();
        return true;
    }

    /**
     * Makes a replica that is wrongly listed as a primary replicate another node, as an agent does. The replica keeps
     * its keys. Returns whether this succeeds.
     */
    boolean followAgain(FakeNode node, NodeId other) {
        boolean allowed = mayBeFollowed(node, other);
        if (allowed) {
            gossip.follow(node, nodes.get(other));
            replication.replicate();
        }
        return allowed;
    }

    private boolean mayBeFollowed(FakeNode node, NodeId other) {
        return node.known.contains(other)
                && !node.id.equals(other)
                && nodes.get(other).listedRole() == NodeRole.PRIMARY;
    }

    private boolean isOfOtherShard(FakeNode node, FakeNode primary) {
        return node.role == NodeRole.REPLICA
                && !gossip.slotsOfPrimary(node).isEmpty()
                && !primary.slots.isEmpty()
                && !gossip.slotsOfPrimary(node).intersects(primary.slots);
    }

    /**
     * Runs {@code CLUSTER FAILOVER TAKEOVER} as an agent does. It also runs {@code CLUSTER FORGET} for each former
     * primary whose claim the replica has not received. Finally it forgets the previous primary, if the takeover left
     * the replica's config epoch no higher than that primary's.
     */
    public void takeOver(FakeNode replica, List<FormerPrimary> formers) {
        NodeId before = replica.primary.orElseThrow();
        List<FormerPrimary> withUnseenClaim =
                formers.stream().filter(other -> hasUnseenClaim(replica, other)).toList();
        takeOver(replica);
        if (forgetsFormer) {
            withUnseenClaim.forEach(other -> forget(replica, other.node()));
            if (replica.seenEpoch(before) >= replica.configEpoch) {
                forget(replica, before);
            }
        }
    }

    private boolean hasUnseenClaim(FakeNode replica, FormerPrimary former) {
        return !replica.primary.equals(Optional.of(former.node()))
                || replica.seenEpoch(former.node()) < former.configEpoch();
    }

    /**
     * Runs {@code CLUSTER FAILOVER TAKEOVER}. The new config epoch is based only on the epochs that the replica has
     * seen.
     */
    public void takeOver(FakeNode replica) {
        FakeNode former = nodes.get(replica.primary.orElseThrow());
        replica.own(gossip.slotsOfPrimary(replica));
        replica.seenSlots.replaceAll((owner, slots) -> slots.minus(replica.slots));
        replica.role = NodeRole.PRIMARY;
        replica.primary = Optional.empty();
        bumpEpoch(replica);
        replication.promote(replica);
        listener.onTakeover(replica, former);
        gossip.scheduleSpread();
    }

    /** Runs {@code CLUSTER SETSLOT … NODE} and {@code CLUSTER BUMPEPOCH}. */
    void takeSlots(FakeNode node, SlotSet slots) {
        node.own(node.slots.union(slots));
        bumpEpoch(node);
        gossip.scheduleSpread();
    }

    /**
     * Bumps the target's config epoch, and returns whether it is now above the source's. If not, schedules gossip so
     * that the nodes learn each other's epochs.
     */
    public boolean tryRaiseEpochAbove(FakeNode target, FakeNode source) {
        boolean above = bumpEpoch(target) > source.configEpoch;
        if (!above) {
            gossip.scheduleSpread();
        }
        return above;
    }

    /**
     * Makes another node the owner of slots, as an agent or the source server does. Returns whether that node was
     * reachable.
     */
    public boolean giveSlots(FakeNode from, FakeNode to, SlotSet slots) {
        boolean reached = to.up && !to.hung && to.role == NodeRole.PRIMARY && connected.test(from, to);
        if (reached) {
            to.own(to.slots.union(slots));
            from.own(from.slots.minus(slots));
            gossip.scheduleSpread();
        }
        return reached;
    }

    /**
     * Runs {@code CLUSTER SETSLOT … NODE} on both nodes, as an external tool does, and spreads the change at once.
     * Otherwise the change would be lost if the new owner died before other nodes learned of it.
     */
    public void moveSlots(FakeNode from, FakeNode to, SlotSet slots) {
        from.own(from.slots.minus(slots));
        takeSlots(to, slots);
        gossip.spread();
    }

    /** Runs {@code CLUSTER BUMPEPOCH}, and returns the node's config epoch. */
    long bumpEpochQuietly(FakeNode node) {
        return gossip.bumpEpochQuietly(node);
    }

    /**
     * Bumps the node's config epoch and broadcasts it, as Redis does when a node takes over slots. Returns the epoch.
     */
    public long bumpEpoch(FakeNode node) {
        return gossip.bumpEpoch(node);
    }
}
