package io.slotkeeper.client;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Finds a group of servers without cluster mode in the slot map. For adapters; applications do not need this class.
 * Immutable.
 *
 * @param name the group's name, which is also its Sentinel master name
 */
public record Group(String name) {
    private static final int MAX_NAMES = 5;

    public Group {
        Objects.requireNonNull(name);
    }

    /** Returns the group, or empty if the map has none with this name. A shard of a cluster is not a group. */
    public Optional<Shard> in(SlotMap map) {
        return map.shard(name).filter(Shard::isStandalone);
    }

    /** Returns the group's primary. During a failover, that is still the old one. */
    public Optional<Node> primary(SlotMap map) {
        return in(map).flatMap(Shard::primary);
    }

    /** Returns the primary to which commands go, or empty during a failover. */
    public Optional<Node> servingPrimary(SlotMap map) {
        return in(map).flatMap(Shard::servingPrimary);
    }

    /** Explains why a map has no {@link #servingPrimary}. */
    public String problem(SlotMap map) {
        if (in(map).isPresent()) {
            return "group " + name + " has no primary";
        } else if (map.shards().isEmpty()) {
            return "no coordinator has sent a slot map with group " + name;
        } else if (!map.isStandalone()) {
            return name + " is not a group, because the servers run in cluster mode; use the cluster adapter";
        }
        return "the slot map has no group " + name + "; its groups include "
                + map.shards().stream().limit(MAX_NAMES).map(Shard::id).collect(Collectors.joining(", "));
    }

    /**
     * Waits for the first map, and checks that it has the group.
     *
     * @throws IllegalStateException if no map arrives in time, or the map lacks the group
     */
    public void require(SlotMapSubscription slots, Duration timeout) {
        try {
            SlotMap map = slots.awaitMap(timeout);
            if (in(map).isEmpty()) {
                throw new IllegalStateException("Cannot connect: " + problem(map) + ".");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while waiting for the slot map.", e);
        }
    }
}
