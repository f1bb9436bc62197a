package io.slotkeeper.simulation.cluster;

import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.protocol.OpenSlotGroup.Direction;
import io.slotkeeper.core.safety.ReplicationHistory;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.redis.FakeNode;
import java.util.List;
import java.util.Optional;

/** The changes that operators, other tools and the servers themselves make to the nodes of a {@link StagedCluster}. */
public interface ExternalChanges extends FaultInjection {
    /** The port of the node that has no agent. It is below the ports of all other nodes. */
    int UNMANAGED_PORT = 6999;

    FakeAgent addAgent();

    FakeAgent primaryOf(String shard);

    /**
     * Restarts a node without its {@code nodes.conf}, so that it is empty and has a new node ID. Its agent never sees
     * the process down.
     */
    default void restartWithNewNodeId(FakeAgent agent) {
        redis().crash(agent.node());
        FakeNode other = new FakeNode(FakeNode.id(redis().nodes().size() + 1), agent.node().port);
        redis().add(other);
        agent.replaceNode(other);
        start(agent, true);
    }

    /** Simulates {@code CLUSTER RESET} on a replica, which turns it into an empty primary. */
    default void resetReplica(FakeAgent agent) {
        agent.node().role = NodeRole.PRIMARY;
        agent.node().primary = Optional.empty();
        agent.node().empty();
    }

    /**
     * Restarts a replica as a fenced primary that claims the slots of its shard, like a former primary after a
     * failover. No gossip reaches it.
     */
    default void makeStalePrimary(FakeAgent agent, long keys, long configEpochAbovePrimary) {
        FakeNode primary = redis().nodes().stream()
                .filter(n -> n.id.equals(agent.node().primary.orElseThrow()))
                .findFirst()
                .orElseThrow();
        resetReplica(agent);
        agent.node().history = primary.history;
        agent.node().runId += "-claims";
        agent.node().own(primary.slots);
        agent.node().configEpoch = primary.configEpoch + configEpochAbovePrimary;
        agent.node().currentEpoch = Math.max(agent.node().currentEpoch, agent.node().configEpoch);
        agent.node().keys = keys;
        agent.node().fenced = true;
    }

    /**
     * Makes a node keep listing the former owner of migrated slots. That happens if the node was down during the
     * migration and the former owner has taken a higher config epoch since.
     */
    default void keepFormerSlotOwner(FakeAgent viewer, SlotSet slots, String former, String current) {
        FakeNode owner = primaryOf(former).node();
        redis().commands().bumpEpoch(owner);
        viewer.node().formerOwner = Optional.of(
                new FakeNode.FormerOwner(slots, owner, primaryOf(current).node()));
    }

    /** Returns whether the node still lists a former owner of some slots. */
    default boolean listsFormerSlotOwner(FakeAgent viewer) {
        return viewer.node().believedOwner().isPresent();
    }

    /** Turns a replica into a primary that has keys but no slots. */
    default void makePrimaryWithoutSlots(FakeAgent agent, long keys) {
        ReplicationHistory history = agent.node().history;
        resetReplica(agent);
        agent.node().history = history;
        agent.node().keys = keys;
    }

    /**
     * Simulates an unfinished manual migration: {@code CLUSTER SETSLOT} has run on both nodes, and some keys have been
     * moved.
     */
    default void openSlot(int slot, FakeAgent from, FakeAgent to, long movedKeys) {
        SlotSet one = SlotSet.of(SlotRange.of(slot));
        from.node().openSlots = List.of(new OpenSlotGroup(Direction.MIGRATING, to.node().id, one));
        to.node().openSlots = List.of(new OpenSlotGroup(Direction.IMPORTING, from.node().id, one));
        to.node().strandedKeys = movedKeys;
    }

    /**
     * Adds a node that has no agent and is known to all other nodes, as after a manual {@code CLUSTER MEET} or the
     * return of a forgotten node.
     */
    default FakeNode addNodeWithoutAgent() {
        FakeNode unmanagedNode = new FakeNode(FakeNode.id(0xabcdef), UNMANAGED_PORT);
        redis().nodes().forEach(node -> {
            node.known.add(unmanagedNode.id);
            unmanagedNode.known.add(node.id);
        });
        redis().add(unmanagedNode);
        return unmanagedNode;
    }

    /**
     * Simulates a replica that the operator has added with {@code CLUSTER MEET} and {@code CLUSTER REPLICATE}. Its
     * agent has not sent a heartbeat yet.
     */
    default FakeAgent addReplicaManually(FakeAgent primary) {
        FakeAgent agent = addAgent();
        redis().nodes().forEach(node -> {
            node.known.add(agent.node().id);
            agent.node().known.add(node.id);
        });
        agent.node().syncHeld = false;
        agent.node().follow(primary.node().id);
        redis().gossipSoon();
        return agent;
    }

    /** Moves a node to a new address that no other node knows. */
    default void changeAddress(FakeAgent agent, String host) {
        agent.moveTo(host);
        redis().nodes().stream().filter(node -> !node.equals(agent.node())).forEach(node -> {
            node.lost.add(agent.node().id);
            agent.node().lost.add(node.id);
        });
        bus().report(agent);
    }

    /** Moves all nodes to new addresses. The old addresses drop packets. */
    default void changeAllAddressesAndDropPackets() {
        List<FakeAgent> all = List.copyOf(agents());
        for (int i = 0; i < all.size(); i++) {
            FakeAgent agent = all.get(i);
            agent.moveTo("10.9.9." + (i + 1));
            all.subList(0, i).forEach(other -> redis().commands().blackHole(agent.node(), other.node()));
        }
        all.forEach(bus()::report);
    }

    /** Returns whether the node and all other nodes are connected to each other. */
    default boolean isFullyConnected(FakeAgent agent) {
        return agent.node().lost.isEmpty()
                && redis().nodes().stream()
                        .noneMatch(node -> node.lost.contains(agent.node().id)
                                || redis().commands().isBlackHoled(node, agent.node()));
    }

    /** Turns the node into a replica that has not completed its first sync, because its primary blocks full syncs. */
    default void blockFirstSync(FakeAgent replica) {
        redis().holdSync(replica.node());
        bus().report(replica);
    }

    /** Promotes a replica through Redis Cluster's own failover. */
    default void failOverNatively(FakeAgent replica) {
        redis().commands().takeOver(replica.node());
    }
}
