package io.slotkeeper.core.map;

import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A primary, its replicas, and the slots that they own.
 *
 * <p>A <em>group</em> of servers without cluster mode is a shard too. Its ID is the group's name. It has a keyspace of its own,
 * which is represented as all slots, so several groups do not conflict.
 *
 * @param id {@code s1}, {@code s2}, …
 * @param epoch the shard epoch of the current primary; 1 for the first primary
 * @param slots the slots that the shard owns
 * @param state the lifecycle state
 * @param primary the node that accepts writes while the shard is active
 * @param replicas the other nodes, sorted by node id
 */
public record Shard(String id, long epoch, SlotSet slots, ShardState state, Node primary, List<Node> replicas) {
    public Shard {
        Objects.requireNonNull(id);
        Objects.requireNonNull(slots);
        Objects.requireNonNull(state);
        Objects.requireNonNull(primary);
        replicas = replicas.stream().sorted((a, b) -> a.id().compareTo(b.id())).toList();
    }

    /** Returns whether this is a group of servers without cluster mode. */
    public boolean isStandalone() {
        return primary.isStandalone();
    }

    /** Returns the primary, followed by the replicas. */
    public Stream<Node> nodes() {
        return Stream.concat(Stream.of(primary), replicas.stream());
    }

    public Optional<Node> node(NodeId nodeId) {
        return nodes().filter(node -> node.id().equals(nodeId)).findFirst();
    }

    public Optional<Node> replica(NodeId nodeId) {
        return replicas.stream().filter(node -> node.id().equals(nodeId)).findFirst();
    }

    public Shard withState(ShardState next) {
        return new Shard(id, epoch, slots, next, primary, replicas);
    }

    public Shard withSlots(SlotSet next) {
        return new Shard(id, epoch, next, state, primary, replicas);
    }

    public Shard withReplicas(List<Node> next) {
        return new Shard(id, epoch, slots, state, primary, next);
    }

    /**
     * Returns the shard after a promotion. The old primary becomes a replica, unless it is the promoted node itself.
     * That happens when a primary was demoted by mistake and is elected again.
     *
     * @throws IllegalArgumentException if the node is not in this shard
     */
    public Shard withPrimary(NodeId promoted, long newEpoch) {
        if (promoted.equals(primary.id())) {
            return new Shard(id, newEpoch, slots, ShardState.ACTIVE, primary, replicas);
        }
        Node next = replica(promoted)
                .orElseThrow(() -> new IllegalArgumentException(promoted + " is not a replica of shard " + id));
        List<Node> others = new ArrayList<>(replicas);
        others.remove(next);
        others.add(primary);
        return new Shard(id, newEpoch, slots, ShardState.ACTIVE, next, others);
    }

    /** Returns a copy with updated details for one node. The shard is unchanged if the node is not a member. */
    public Shard withNode(Node node) {
        Node newPrimary = primary.id().equals(node.id()) ? node : primary;
        List<Node> newReplicas =
                replicas.stream().map(r -> r.id().equals(node.id()) ? node : r).toList();
        return new Shard(id, epoch, slots, state, newPrimary, newReplicas);
    }
}
