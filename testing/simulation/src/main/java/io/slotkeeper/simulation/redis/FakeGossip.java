package io.slotkeeper.simulation.redis;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.machine.VirtualTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * Simulates the gossip about config epochs and slots, with delays measured on real servers: 10 ms after a takeover, 25
 * ms after a restart, and up to 2 s after {@code CLUSTER BUMPEPOCH}, which only the next cluster heartbeats announce. A
 * node learns about other nodes only over working connections.
 */
final class FakeGossip {
    private static final long DELAY_MICROS = 10_000;
    private static final long AFTER_START_MICROS = 25_000;
    private static final long HEARTBEAT_MICROS = 1_000_000;

    private final VirtualTime time;
    private final BiPredicate<FakeNode, FakeNode> connected;
    private final Map<NodeId, FakeNode> nodes;
    private final List<FakeNode> all;
    private final FakeReplication replication;
    private final FakeNodeTables tables;
    private Release release = Release.REDIS_7_0;
    private FakeRedisCluster.Listener listener = new FakeRedisCluster.Listener() {};

    record Claim(FakeNode owner, SlotSet slots, long configEpoch) {}

    FakeGossip(
            VirtualTime time,
            BiPredicate<FakeNode, FakeNode> connected,
            Map<NodeId, FakeNode> nodes,
            List<FakeNode> all,
            FakeReplication replication,
            FakeNodeTables tables) {
        this.time = time;
        this.connected = connected.and((one, other) -> !tables.isBlackHoled(one, other));
        this.nodes = nodes;
        this.all = all;
        this.replication = replication;
        this.tables = tables;
    }

    void release(Release other) {
        release = other;
    }

    void listen(FakeRedisCluster.Listener other) {
        listener = other;
    }

    /**
     * Runs {@code CLUSTER BUMPEPOCH}: like {@link #bumpEpoch}, but other nodes learn the epoch only with the next
     * cluster heartbeat.
     */
    long bumpEpochQuietly(FakeNode node) {
        Optional<FakeNode.Unannounced> pending = unannounced(node);
        FakeNode.Unannounced before =
                new FakeNode.Unannounced(node.configEpoch, node.currentEpoch, time.nanos() + HEARTBEAT_MICROS * 1000);
        if (takesNextEpoch(node)) {
            node.unannounced = Optional.of(pending.orElse(before));
            time.after(HEARTBEAT_MICROS, this::spread);
        }
        return node.configEpoch;
    }

    /** Returns the config epoch that the node has announced to others. */
    private long announcedEpoch(FakeNode node) {
        return unannounced(node).map(FakeNode.Unannounced::configEpoch).orElse(node.configEpoch);
    }

    private Optional<FakeNode.Unannounced> unannounced(FakeNode node) {
        return node.unannounced.filter(unannounced -> time.nanos() < unannounced.untilNanos());
    }

    /**
     * Gives the node the next config epoch, unless its epoch is already the highest that it knows. Broadcasts the epoch
     * and returns it.
     */
    long bumpEpoch(FakeNode node) {
        boolean unannounced = unannounced(node).isPresent();
        node.unannounced = Optional.empty();
        if (takesNextEpoch(node) || unannounced) {
            scheduleSpread();
        }
        return node.configEpoch;
    }

    private boolean takesNextEpoch(FakeNode node) {
        boolean takes = node.configEpoch == 0 || node.configEpoch != node.currentEpoch;
        if (takes) {
            raise(node);
        }
        return takes;
    }

    private void raise(FakeNode node) {
        node.currentEpoch++;
        node.configEpoch = node.currentEpoch;
        // If any node wrongly lists this node as the owner of some slots, their real owner now loses them.
        all.stream()
                .filter(viewer -> viewer.up)
                .flatMap(viewer -> viewer.believedOwner().stream())
                .filter(believed -> believed.former() == node)
                .forEach(believed ->
                        believed.present().own(believed.present().slots.minus(believed.slots())));
        listener.onEpochRaised(node);
    }

    void scheduleSpread() {
        time.after(DELAY_MICROS, this::spread);
    }

    /** Spreads gossip periodically, for clusters with changes that do not trigger gossip themselves. */
    void spreadEvery(long micros) {
        time.every(micros, micros, this::spread);
    }

    void spread() {
        all.forEach(this::processBuffers);
        all.forEach(this::notifyPrimary);
        for (FakeNode node : all) {
            receiveEpochs(node);
        }
        for (FakeNode loser : all) {
            if (loser.up && !loser.hung && loser.role == NodeRole.PRIMARY && !loser.slots.isEmpty()) {
                Optional<Claim> winner = strongerClaim(loser.slots, loser.configEpoch, loser);
                while (winner.isPresent()) {
                    demote(loser, winner.get());
                    winner = strongerClaim(loser.slots, loser.configEpoch, loser);
                }
            }
        }
        for (FakeNode node : all) {
            if (node.up && !node.hung && !(node.receivesPrimaryFirst && isSubReplica(node))) {
                followNewOwner(node);
            }
        }
        for (FakeNode node : all) {
            if (node.up && !node.hung) {
                receiveFromPrimary(node);
            }
        }
        // Bans come last, so that nodes that have just met exchange gossip before a third node's ban separates them.
        for (FakeNode sender : all) {
            if (!sender.bannedUntilNanos.isEmpty()) {
                all.stream()
                        .filter(node -> node.up && !node.hung && receivesFrom(node, sender))
                        .forEach(node -> tables.onBans(node, sender));
            }
        }
        replication.replicate();
    }

    /**
     * Buffers the claims that are sent to a hanging node. When the node resumes, it reads them before any newer
     * message.
     */
    private void processBuffers(FakeNode node) {
        if (!node.up || node.listedAsPrimary) {
            return;
        }
        if (node.hung && node.unread.claim.isEmpty()) {
            node.unread.claim = directClaim(slotsOfShard(node), epochOfShard(node), node);
        } else if (!node.hung) {
            node.unread.claim.ifPresent(claim -> readBuffered(node, claim));
        }
    }

    private void readBuffered(FakeNode node, Claim claim) {
        node.unread.claim = Optional.empty();
        boolean stronger = claim.configEpoch > epochOfShard(node) && claim.slots.intersects(slotsOfShard(node));
        if (stronger && node.known.contains(claim.owner.id)) {
            read(node, claim);
        }
    }

    private SlotSet slotsOfShard(FakeNode node) {
        return node.role == NodeRole.PRIMARY ? node.slots : slotsOfPrimary(node);
    }

    private long epochOfShard(FakeNode node) {
        return node.role == NodeRole.PRIMARY ? node.configEpoch : nodes.get(node.primary.orElseThrow()).configEpoch;
    }

    private void read(FakeNode node, Claim claim) {
        node.seenEpochs.merge(claim.owner.id, claim.configEpoch, Math::max);
        node.currentEpoch = Math.max(node.currentEpoch, claim.configEpoch);
        node.seenPrimaries.add(claim.owner.id);
        tables.recordClaim(node, claim.owner.id, claim.slots);
        if (node.role == NodeRole.PRIMARY) {
            demote(node, claim);
        } else {
            yieldTo(node, claim);
        }
    }

    private void notifyPrimary(FakeNode replica) {
        FakeNode primary = replica.listedPrimary().map(nodes::get).orElse(null);
        if (primary != null && primary.up && !primary.hung && receivesFrom(primary, replica)) {
            tables.onNewReplica(primary, replica);
        }
    }

    private void receiveEpochs(FakeNode node) {
        if (!node.up || node.hung) {
            return;
        }
        for (FakeNode other : all) {
            if (receivesFrom(node, other)) {
                long senderEpoch = other.listedRole() == NodeRole.PRIMARY
                        ? announcedEpoch(other)
                        : NodeStateBuilder.claimedEpoch(other);
                node.seenEpochs.merge(other.id, senderEpoch, Math::max);
                long current = unannounced(other)
                        .map(FakeNode.Unannounced::currentEpoch)
                        .orElse(other.currentEpoch);
                node.currentEpoch = Math.max(node.currentEpoch, Math.max(current, senderEpoch));
                resolveCollision(node, other);
                tables.onGossip(node, other);
            }
        }
    }

    /** Returns whether a node receives gossip from another. A node ignores nodes that it does not know. */
    private boolean receivesFrom(FakeNode node, FakeNode other) {
        return other != node && other.up && !other.hung && node.known.contains(other.id) && connected.test(other, node);
    }

    /**
     * Resolves a config epoch collision: of two primaries with the same epoch, the one with the lower node ID takes a
     * new epoch (Redis Cluster specification). This needs a message from the other primary that carries its current
     * epoch.
     */
    private void resolveCollision(FakeNode node, FakeNode other) {
        boolean collide = node.listedRole() == NodeRole.PRIMARY
                && other.listedRole() == NodeRole.PRIMARY
                && node.configEpoch == announcedEpoch(other)
                && node.configEpoch == other.configEpoch
                && node.configEpoch > 0;
        if (collide && node.id.compareTo(other.id) < 0) {
            raise(node);
        }
    }

    private Optional<Claim> strongerClaim(SlotSet slots, long configEpoch, FakeNode listener) {
        return directClaim(slots, configEpoch, listener).or(() -> updateFromThirdNode(slots, configEpoch, listener));
    }

    private Optional<Claim> directClaim(SlotSet slots, long configEpoch, FakeNode listener) {
        for (FakeNode n : all) {
            boolean stronger = n.role == NodeRole.PRIMARY && announcedEpoch(n) > configEpoch;
            if (stronger && receivesFrom(listener, n) && n.slots.intersects(slots)) {
                return Optional.of(new Claim(n, n.slots, announcedEpoch(n)));
            }
        }
        return Optional.empty();
    }

    /**
     * Simulates {@code UPDATE} messages: a node that receives an outdated claim replies with the newer claim that it
     * knows. The sender accepts the update if it knows the new owner and has not seen that config epoch yet.
     */
    private Optional<Claim> updateFromThirdNode(SlotSet slots, long configEpoch, FakeNode listener) {
        for (FakeNode owner : all) {
            if (owner == listener || receivesFrom(listener, owner) || !listener.known.contains(owner.id)) {
                continue;
            }
            for (FakeNode third : all) {
                long epoch = third.seenEpoch(owner.id);
                SlotSet claimed = third.seenSlots.getOrDefault(owner.id, SlotSet.empty());
                boolean isNew = epoch > Math.max(configEpoch, listener.seenEpoch(owner.id));
                if (isNew
                        && claimed.intersects(slots)
                        && receivesFrom(listener, third)
                        && receivesFrom(third, listener)) {
                    listener.seenEpochs.put(owner.id, epoch);
                    tables.recordClaim(listener, owner.id, claimed);
                    listener.seenPrimaries.add(owner.id);
                    return Optional.of(new Claim(owner, claimed, epoch));
                }
            }
        }
        return Optional.empty();
    }

    private void demote(FakeNode loser, Claim winner) {
        listener.onSlotsLost(loser, winner.owner);
        boolean tookOver = winner.slots.containsAll(loser.slots) && winner.slots.size() == loser.slots.size();
        loser.own(loser.slots.minus(winner.slots));
        if (loser.slots.isEmpty() && !tookOver) {
            // The node lost its slots to a primary with slots of its own. It stays a primary, and its keys are deleted.
            loser.keys = 0;
            loser.data = null;
        } else if (loser.slots.isEmpty()) {
            replication.demote(loser);
            loser.follow(winner.owner.id);
            loser.primarySlots = winner.slots;
        }
    }

    /**
     * Makes a replica follow the new owner when it learns that its primary, running or not, has lost its last slots.
     */
    private void followNewOwner(FakeNode replica) {
        FakeNode old = replica.listedPrimary().map(nodes::get).orElse(null);
        if (replica.role == NodeRole.REPLICA && old != null) {
            Optional<Claim> winner = strongerClaim(slotsOfPrimary(replica), old.configEpoch, replica);
            while (winner.isPresent() && !yieldTo(replica, winner.get())) {
                winner = strongerClaim(slotsOfPrimary(replica), old.configEpoch, replica);
            }
        }
    }

    /**
     * Applies a stronger claim on a replica, and returns whether the claim took the last slots of the replica's
     * primary.
     */
    private boolean yieldTo(FakeNode replica, Claim winner) {
        replica.primarySlots = slotsOfPrimary(replica).minus(winner.slots);
        boolean last = replica.primarySlots.isEmpty();
        if (last) {
            replica.follow(winner.owner.id);
            replica.primarySlots = winner.slots;
        }
        return last;
    }

    /**
     * Makes a node replicate a primary. If the node receives no gossip from that primary, it assumes the slots that it
     * last saw.
     */
    void follow(FakeNode node, FakeNode primary) {
        node.follow(primary.id);
        if (node.primarySlots == null && !receivesFrom(node, primary)) {
            node.primarySlots = node.seenSlots.get(primary.id);
        }
    }

    /** Returns the slots that a replica believes its primary owns. */
    SlotSet slotsOfPrimary(FakeNode replica) {
        return replica.primarySlots == null ? nodes.get(replica.primary.orElseThrow()).slots : replica.primarySlots;
    }

    private void receiveFromPrimary(FakeNode replica) {
        FakeNode primary = replica.listedPrimary().map(nodes::get).orElse(null);
        boolean reachable = primary != null && primary.up && !primary.hung && connected.test(primary, replica);
        Optional<NodeId> upper = replica.primaryOfPrimary;
        // Gossip never announces that a primary gave up slots, only that another node owns them or that the primary is
        // now a replica.
        if (reachable && (!primary.slots.isEmpty() || primary.listedRole() == NodeRole.REPLICA)) {
            replica.primarySlots = primary.slots;
            replica.primaryOfPrimary = primary.listedPrimary();
            followNewOwner(replica);
        }
        // Other releases fix a sub-replica only when it receives a claim that is new to it.
        boolean isNew = upper.isPresent() && !upper.equals(replica.primaryOfPrimary) && !replica.receivesPrimaryFirst;
        if ((release.fixesSubReplicas() || isNew) && isSubReplica(replica)) {
            nodes.get(replica.primary.orElseThrow())
                    .primary
                    .map(nodes::get)
                    .filter(top -> receivesFrom(replica, top) && !top.slots.isEmpty())
                    .ifPresent(top -> replica.follow(top.id));
        }
    }

    /** Returns whether the node learns from its primary's gossip that the primary is itself a replica. */
    private boolean isSubReplica(FakeNode node) {
        FakeNode primary = node.listedPrimary().isPresent() ? nodes.get(node.primary.get()) : null;
        return primary != null && primary.listedRole() == NodeRole.REPLICA && receivesFrom(node, primary);
    }

    void afterStart() {
        time.after(AFTER_START_MICROS, this::spread);
    }
}
