package io.slotkeeper.client;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Refuses to use a cluster adapter with servers that run without cluster mode. For adapters; applications do not need
 * this class. Immutable.
 *
 * @param alternative what the application should use instead, such as {@code Jedis's JedisSentinelPool}
 */
public record ClusterModeCheck(String alternative) {
    /** The reply of Redis and Valkey to {@code CLUSTER} commands without cluster mode. */
    private static final String DISABLED = "cluster support disabled";

    private static final int MAX_NAMES = 5;

    /**
     * Checks a map, which may still be empty.
     *
     * @throws IllegalStateException if the map holds groups
     */
    public void requireCluster(SlotMap map) {
        if (map.isStandalone()) {
            throw new IllegalStateException(message(map));
        }
    }

    /**
     * Explains a failed discovery of the cluster's nodes. The seed nodes often answer before the first map arrives.
     *
     * @return the exception to report instead; empty if neither the map nor the failure shows standalone servers
     */
    public Optional<IllegalStateException> explain(SlotMap map, Throwable failure) {
        return map.isStandalone() || saysDisabled(failure)
                ? Optional.of(new IllegalStateException(message(map), failure))
                : Optional.empty();
    }

    private String message(SlotMap map) {
        String names = map.shards().stream()
                .filter(Shard::isStandalone)
                .limit(MAX_NAMES)
                .map(Shard::id)
                .collect(Collectors.joining(", "));
        return "The Redis servers run without cluster mode, so a Redis Cluster client cannot use them. Use "
                + alternative + ". Its Sentinels are the coordinators' topology ports (26379 by default), and its"
                + " master name is the name of the group" + (names.isEmpty() ? "." : " (" + names + ").");
    }

    private static boolean saysDisabled(Throwable failure) {
        Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        Deque<Throwable> open = new ArrayDeque<>();
        open.add(failure);
        while (!open.isEmpty()) {
            Throwable next = open.remove();
            if (String.valueOf(next.getMessage()).contains(DISABLED)) {
                return true;
            }
            if (seen.add(next)) {
                Optional.ofNullable(next.getCause()).ifPresent(open::add);
                open.addAll(Arrays.asList(next.getSuppressed()));
            }
        }
        return false;
    }
}
