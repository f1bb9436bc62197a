package io.slotkeeper.core.observation;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ViewDigest;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.stream.Stream;

/**
 * Decides which nodes a node should know, and which ones it is introduced to with {@code CLUSTER MEET}.
 *
 * <p>A node should know all nodes that are up, except a former primary that would win against its successor or pass
 * other shards' slots on to it. A silent node is excluded because its claim is unknown. Lost shards are kept apart: a node
 * that returns claims slots that were reassigned, and must give them up before the new owners see that claim.
 */
public final class Introductions {
    /**
     * The most nodes that a node of a forming shard is introduced to. It learns of the others by gossip, as with
     * {@code redis-cli --cluster create}.
     */
    public static final int MAX_PEERS_WHILE_FORMING = 32;

    private final ClusterModel model;
    private final ClusterScan<Boolean> slotsAssigned;
    private final ClusterScan<Long> memberCount;
    private long mapDigest;
    /** The slot map version from which {@link #mapDigest} was computed. */
    private long digestedVersion = -1;

    public Introductions(ClusterModel model) {
        this.model = model;
        this.slotsAssigned = new ClusterScan<>(model, this::areSlotsAssigned);
        this.memberCount = new ClusterScan<>(model, () -> members().count());
    }

    /**
     * Returns whether nodes may meet, which requires that all forming primaries own their slots. A primary that gets
     * its first slots after meeting other nodes waits 5 s before it accepts writes. A primary that is still alone waits
     * for a shorter time, which passes during the handshakes.
     */
    public boolean mayMeet() {
        return slotsAssigned.get();
    }

    private boolean areSlotsAssigned() {
        return model.state().map().shards().stream()
                .filter(shard ->
                        shard.state() == ShardState.FORMING && !shard.slots().isEmpty())
                .allMatch(shard -> model.reportedState(shard.primary())
                        .filter(nodeState -> nodeState.slots().equals(shard.slots()))
                        .isPresent());
    }

    /** Returns how many nodes a node of the shard should know now, including itself. */
    public long countFor(Shard shard) {
        return shard.state() == ShardState.LOST ? nodesOf(shard).count() : memberCount.get();
    }

    /** Returns the {@link ViewDigest#ofNodes digest} of all nodes in the slot map. */
    public long digestOfMap() {
        SlotMap map = model.state().map();
        if (map.version() != digestedVersion) {
            digestedVersion = map.version();
            mapDigest = ViewDigest.ofNodes(
                    map.shards().stream().flatMap(Shard::nodes).map(Node::id).toList());
        }
        return mapDigest;
    }

    /**
     * Returns the nodes to introduce to a node of the shard. In a large cluster, a forming shard gets only its own nodes
     * and those of the first shards, which thereby come to know all nodes.
     */
    public List<Node> peersFor(Shard shard) {
        if (shard.state() == ShardState.FORMING && model.state().map().nodeCount() > MAX_PEERS_WHILE_FORMING) {
            return Stream.concat(nodesOf(shard), members())
                    .distinct()
                    .limit(MAX_PEERS_WHILE_FORMING)
                    .toList();
        }
        return (shard.state() == ShardState.LOST ? nodesOf(shard) : members()).toList();
    }

    private Stream<Node> members() {
        return model.state().map().shards().stream()
                .filter(shard -> shard.state() != ShardState.LOST)
                .flatMap(this::nodesOf);
    }

    private Stream<Node> nodesOf(Shard shard) {
        return shard.nodes()
                .filter(node -> !model.claims().couldTakeSlots(model.view(shard), node.id())
                        && model.observed(node).isUp()
                        && (node.equals(shard.primary()) || !claimsSlotsOfForgotten(model.observed(node))));
    }

    private boolean claimsSlotsOfForgotten(ObservedNode claimant) {
        SlotSet claimed = claimant.isUpAs(NodeRole.PRIMARY)
                ? claimant.reportedState().orElseThrow().slots()
                : SlotSet.empty();
        return !claimed.isEmpty()
                && model.state().map().shards().stream()
                        .filter(other -> other.node(claimant.id()).isEmpty() && model.isBlacklisted(other.primary()))
                        .anyMatch(other -> other.slots().intersects(claimed));
    }
}
