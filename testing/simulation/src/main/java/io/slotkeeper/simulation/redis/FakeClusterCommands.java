package io.slotkeeper.simulation.redis;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.FormerPrimary;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;

/** The {@code CLUSTER} commands that change whom the nodes of a {@link FakeRedisCluster} know, follow and take for owners. */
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

    /** A mistake: a node that takes over goes on listening to a primary that may have the newer claim. */
    public void rememberFormer() {
        forgetsFormer = false;
    }

    /** {@code CLUSTER FORGET}. Returns whether the node does it. */
    public boolean forget(FakeNode node, NodeId other) {
        return tables.forget(node, other);
    }

    /** As if a minute had passed since anybody was forgotten. */
    public void endBans() {
        nodes.values().forEach(node -> node.bannedUntilNanos.clear());
    }

    /** {@code CLUSTER MEET}. */
    public void meet(FakeNode node, NodeId id) {
        FakeNode other = nodes.get(id);
        if (other != null && other.up) {
            tables.meet(node, other);
            gossip.soon();
        }
    }

    /** The former addresses of both nodes drop packets: they exchange no gossip until a {@code CLUSTER MEET}. */
    public void blackHole(FakeNode one, FakeNode other) {
        tables.blackHole(one, other);
    }

    /** Whether two nodes still look for each other at addresses that drop packets. */
    public boolean isBlackHoled(FakeNode one, FakeNode other) {
        return tables.isBlackHoled(one, other);
    }

    /** {@code CLUSTER REPLICATE}. Returns whether the node does it. */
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

    /** An agent has a replica that passes for a primary follow another node, with its keys. Returns whether it does. */
    boolean followAgain(FakeNode node, NodeId other) {
        boolean may = mayBeFollowed(node, other);
        if (may) {
            gossip.follow(node, nodes.get(other));
            replication.replicate();
        }
        return may;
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
     * {@code CLUSTER FAILOVER TAKEOVER}, with {@code CLUSTER FORGET} of former primaries whose claims it has not heard of, and then of the one
     * before it, if the takeover has kept an epoch that is no higher than its.
     */
    public void takeOver(FakeNode replica, List<FormerPrimary> formers) {
        NodeId before = replica.primary.orElseThrow();
        List<FormerPrimary> unheard =
                formers.stream().filter(other -> isUnheard(replica, other)).toList();
        takeOver(replica);
        if (forgetsFormer) {
            unheard.forEach(other -> forget(replica, other.node()));
            if (replica.heardEpoch(before) >= replica.configEpoch) {
                forget(replica, before);
            }
        }
    }

    private boolean isUnheard(FakeNode replica, FormerPrimary former) {
        return !replica.primary.equals(Optional.of(former.node()))
                || replica.heardEpoch(former.node()) < former.configEpoch();
    }

    /** {@code CLUSTER FAILOVER TAKEOVER}. It counts on from the epochs that it has heard of. */
    public void takeOver(FakeNode replica) {
        FakeNode former = nodes.get(replica.primary.orElseThrow());
        replica.own(gossip.slotsOfPrimary(replica));
        replica.heardSlots.replaceAll((owner, slots) -> slots.minus(replica.slots));
        replica.role = NodeRole.PRIMARY;
        replica.primary = Optional.empty();
        bumpEpoch(replica);
        replication.promote(replica);
        listener.tookOver(replica, former);
        gossip.soon();
    }

    /** {@code CLUSTER SETSLOT … NODE} and {@code CLUSTER BUMPEPOCH}. */
    void takeSlots(FakeNode node, SlotSet slots) {
        node.own(node.slots.union(slots));
        bumpEpoch(node);
        gossip.soon();
    }

    /** The target has a config epoch above the source's, as far as it can; else the two introduce themselves. */
    public boolean outranks(FakeNode target, FakeNode source) {
        boolean above = bumpEpoch(target) > source.configEpoch;
        if (!above) {
            gossip.soon();
        }
        return above;
    }

    /** An agent, or the source itself, makes another node the owner of slots. Returns whether that one can be reached. */
    public boolean giveSlots(FakeNode from, FakeNode to, SlotSet slots) {
        boolean reached = to.up && !to.hung && to.role == NodeRole.PRIMARY && connected.test(from, to);
        if (reached) {
            to.own(to.slots.union(slots));
            from.own(from.slots.minus(slots));
            gossip.soon();
        }
        return reached;
    }

    /**
     * Somebody does {@code CLUSTER SETSLOT … NODE} at both, and everybody hears of it: what nobody has heard of is lost with its
     * new owner.
     */
    public void moveSlots(FakeNode from, FakeNode to, SlotSet slots) {
        from.own(from.slots.minus(slots));
        takeSlots(to, slots);
        gossip.spread();
    }

    /** {@code CLUSTER BUMPEPOCH}. Returns the node's epoch. */
    long bumpEpochQuietly(FakeNode node) {
        return gossip.bumpEpochQuietly(node);
    }

    /** The node takes the next epoch and tells everybody, as with slots that it takes. Returns the epoch. */
    public long bumpEpoch(FakeNode node) {
        return gossip.bumpEpoch(node);
    }
}
