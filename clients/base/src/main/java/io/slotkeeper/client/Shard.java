package io.slotkeeper.client;

import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A primary, its replicas, and the hash slots that they own. Immutable.
 *
 * <p>A <em>group</em> of servers without cluster mode is a shard too. Its ID is the group's name, and it has no slots.
 *
 * @param id the shard ID, such as {@code s1}
 * @param epoch the shard epoch, which increases by one each time a primary is elected for the shard
 * @param slots the hash slots that the shard owns
 * @param state the state, such as {@code active}, {@code failing-over} or {@code switching-over}; later coordinator
 *     releases may add states
 * @param primary the node that accepts writes while the shard is active; during a failover this is still the old
 *     primary; empty if the shard has none
 * @param replicas the other nodes of the shard, including those that are down
 * @param downNodes the IDs of the nodes that are down, hung or unreachable
 * @param mode {@code cluster}, or {@code standalone} for a group
 * @param acks the number of replicas that must acknowledge a write, by {@code WAIT}, for it to be confirmed; empty if the
 *     shard does not protect confirmed writes
 * @param inSync the IDs of the replicas in the in-sync set; empty if the shard does not protect confirmed writes
 */
public record Shard(
        String id,
        long epoch,
        SlotSet slots,
        String state,
        Optional<Node> primary,
        List<Node> replicas,
        Set<String> downNodes,
        String mode,
        OptionalInt acks,
        Set<String> inSync) {
    static final String CLUSTER = "cluster";

    private static final String STANDALONE = "standalone";
    private static final String FAILING_OVER = "failing-over";
    private static final String SWITCHING_OVER = "switching-over";

    public Shard {
        Objects.requireNonNull(id);
        Objects.requireNonNull(slots);
        Objects.requireNonNull(state);
        Objects.requireNonNull(primary);
        Objects.requireNonNull(mode);
        replicas = List.copyOf(replicas);
        downNodes = Set.copyOf(downNodes);
        Objects.requireNonNull(acks);
        inSync = Set.copyOf(inSync);
    }

    /**
     * Returns whether the coordinators have found a node of this shard to be down, hung or unreachable. The mark follows a
     * failover by some 100 ms. A primary that is down is still the only node that can serve the shard's slots.
     */
    public boolean isDown(Node node) {
        return downNodes.contains(node.id());
    }

    /** Returns whether this is a group of servers without cluster mode. */
    public boolean isStandalone() {
        return mode.equals(STANDALONE);
    }

    /** Returns the replicas that are not down. */
    public List<Node> liveReplicas() {
        return replicas.stream().filter(replica -> !isDown(replica)).toList();
    }

    /** Returns the primary to which commands go, or empty during a failover. */
    public Optional<Node> servingPrimary() {
        return failingOver() ? Optional.empty() : primary;
    }

    /** Returns the primary, which no other node can stand in for, and the replicas that are not down. */
    public Stream<Node> servingNodes() {
        return Stream.concat(primary.stream(), liveReplicas().stream());
    }

    /**
     * Returns whether a failover or a switchover is in progress. Commands that are sent to the current primary may then
     * fail.
     */
    public boolean changing() {
        return failingOver() || switchingOver();
    }

    /**
     * Returns whether a failover is in progress: the coordinators have given up on the primary, and its successor is
     * not active yet.
     */
    public boolean failingOver() {
        return state.equals(FAILING_OVER);
    }

    boolean switchingOver() {
        return state.equals(SWITCHING_OVER);
    }

    /**
     * Returns whether another shard has the same primary, replicas, down nodes and slots. The ID, epoch, state and in-sync
     * set are not compared.
     */
    public boolean servesAs(Shard other) {
        return primary.equals(other.primary)
                && replicas.equals(other.replicas)
                && downNodes.equals(other.downNodes)
                && slots.equals(other.slots);
    }

    /** Returns all nodes of the shard, with the primary first. */
    public Stream<Node> nodes() {
        return Stream.concat(primary.stream(), replicas.stream());
    }
}
