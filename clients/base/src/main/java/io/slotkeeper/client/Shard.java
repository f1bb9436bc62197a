package io.slotkeeper.client;

import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One primary, its replicas, and the slots they own.
 *
 * @param id {@code s1}, {@code s2}, …
 * @param epoch grows by one with every primary elected for the shard
 * @param slots what it owns
 * @param state as in frames: {@code active}, {@code failing-over}, …; later coordinators may know more than this library
 * @param primary the node that accepts writes once the state is active; empty if the coordinators name none
 * @param replicas the other nodes
 */
public record Shard(String id, long epoch, SlotSet slots, String state, Optional<Node> primary, List<Node> replicas) {
    private static final String FAILING_OVER = "failing-over";
    private static final String SWITCHING_OVER = "switching-over";

    public Shard {
        Objects.requireNonNull(id);
        Objects.requireNonNull(slots);
        Objects.requireNonNull(state);
        Objects.requireNonNull(primary);
        replicas = List.copyOf(replicas);
    }

    /** Whether another primary is about to be named: what is sent to the present one now may be in vain. */
    public boolean changing() {
        return failingOver() || switchingOver();
    }

    /** Whether its primary is given up and the next one is not yet in charge. */
    public boolean failingOver() {
        return state.equals(FAILING_OVER);
    }

    boolean switchingOver() {
        return state.equals(SWITCHING_OVER);
    }

    /** Whether the same nodes serve the same slots; epoch and state may differ. */
    public boolean servesAs(Shard other) {
        return primary.equals(other.primary) && replicas.equals(other.replicas) && slots.equals(other.slots);
    }

    /** Primary first, then the replicas. */
    public Stream<Node> nodes() {
        return Stream.concat(primary.stream(), replicas.stream());
    }
}
