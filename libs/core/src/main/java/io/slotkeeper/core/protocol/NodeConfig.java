package io.slotkeeper.core.protocol;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The settings of a node that Slotkeeper changes while it is in charge.
 *
 * @param noFailover {@code cluster-replica-no-failover}
 * @param allowsMigration {@code cluster-allow-replica-migration}; false for a server that does not know it
 * @param needsFullCoverage {@code cluster-require-full-coverage}
 * @param nodeTimeoutMillis {@code cluster-node-timeout}
 * @param disklessSync {@code repl-diskless-sync}
 * @param syncDelaySeconds {@code repl-diskless-sync-delay}, see {@link SyncGuard}
 * @param minReplicas {@code min-replicas-to-write}; of a fenced node: what it is without the fence
 * @param maxLagSeconds {@code min-replicas-max-lag}
 */
public record NodeConfig(
        boolean noFailover,
        boolean allowsMigration,
        boolean needsFullCoverage,
        long nodeTimeoutMillis,
        boolean disklessSync,
        int syncDelaySeconds,
        int minReplicas,
        int maxLagSeconds) {
    /** What Redis runs with when nobody has set anything. */
    public static final NodeConfig DEFAULTS = new NodeConfig(false, true, true, 15_000, true, 5, 0, 10);

    /** What Redis must not do by itself while Slotkeeper is in charge. */
    public static final Map<String, String> REQUIRED = Map.of(
            "cluster-replica-no-failover", "yes",
            "cluster-allow-replica-migration", "no",
            "cluster-require-full-coverage", "no",
            "cluster-node-timeout", "15000",
            "repl-diskless-sync", "yes",
            // Above 0, so many replicas are fed at once, however long the delay is.
            "repl-diskless-sync-max-replicas", "0",
            // Otherwise a replica evicts keys by itself, and lacks them when it is promoted.
            "replica-ignore-maxmemory", "yes");

    /**
     * Also set, unless the operator declares another value. Not required, since config files and leaders of earlier releases do not set them.
     */
    public static final Map<String, String> ADVISED = Map.of(
            // A primary that drops its backlog draws a new replication id, and the lag of its replicas becomes unknown.
            "repl-backlog-ttl", "0",
            // Redis 8 crashes when a background VADD ... CAS completes during CLIENT PAUSE WRITE.
            "vset-force-single-threaded-execution", "yes");

    private static final NodeConfig WANTED = of(REQUIRED);

    /** Reads the values that a server told; one that it did not tell counts as off or 0. */
    public static NodeConfig of(Map<String, String> told) {
        return new NodeConfig(
                isOn(told, "cluster-replica-no-failover"),
                isOn(told, "cluster-allow-replica-migration"),
                isOn(told, "cluster-require-full-coverage"),
                number(told, "cluster-node-timeout"),
                isOn(told, "repl-diskless-sync"),
                (int) number(told, "repl-diskless-sync-delay"),
                (int) number(told, "min-replicas-to-write"),
                (int) number(told, "min-replicas-max-lag"));
    }

    private static boolean isOn(Map<String, String> told, String name) {
        return "yes".equals(told.get(name));
    }

    private static long number(Map<String, String> told, String name) {
        String value = told.getOrDefault(name, "");
        return value.matches("[0-9]{1,9}") ? Long.parseLong(value) : 0;
    }

    /**
     * Whether all of {@link #REQUIRED} is in force.
     *
     * @param told what the server said, by name; what it did not name it does not know
     */
    public static boolean areAsRequired(Map<String, String> told) {
        return REQUIRED.entrySet().stream()
                .allMatch(wanted -> wanted.getValue().equals(told.getOrDefault(wanted.getKey(), wanted.getValue())));
    }

    /** Whether all of {@link #REQUIRED} that this holds is in force. */
    public boolean isAsRequired() {
        return noFailover == WANTED.noFailover
                && allowsMigration == WANTED.allowsMigration
                && needsFullCoverage == WANTED.needsFullCoverage
                && nodeTimeoutMillis == WANTED.nodeTimeoutMillis
                && disklessSync == WANTED.disklessSync;
    }

    /**
     * What a node that is adopted gets back one day. One that has all of {@link #REQUIRED} was in Slotkeeper's charge before, and nobody
     * knows any more what it was then: it gets Redis' defaults, so that it is failed over again. How many replicas a write needs stays.
     */
    public NodeConfig toBeRestored() {
        return isAsRequired()
                ? new NodeConfig(
                        DEFAULTS.noFailover,
                        DEFAULTS.allowsMigration,
                        DEFAULTS.needsFullCoverage,
                        DEFAULTS.nodeTimeoutMillis,
                        DEFAULTS.disklessSync,
                        DEFAULTS.syncDelaySeconds,
                        minReplicas,
                        maxLagSeconds)
                : this;
    }

    /** What of {@link #REQUIRED} is not in force: name, value, and what it is now; empty when all is. */
    public String toBeChanged() {
        return changesTo(REQUIRED);
    }

    /** The settings that have other values than these, as a list for people. */
    public String changesTo(Map<String, String> wanted) {
        SortedMap<String, String> now = settings();
        return new TreeMap<>(wanted)
                .entrySet().stream()
                        .filter(setting -> now.containsKey(setting.getKey()))
                        .filter(setting -> !setting.getValue().equals(now.get(setting.getKey())))
                        .map(setting -> setting.getKey() + " " + setting.getValue() + " (now "
                                + now.get(setting.getKey()) + ")")
                        .collect(Collectors.joining(", "));
    }

    /** Returns a copy whose sync delay stands for that state. */
    public NodeConfig withSyncGuard(SyncGuard guard) {
        return new NodeConfig(
                noFailover,
                allowsMigration,
                needsFullCoverage,
                nodeTimeoutMillis,
                disklessSync,
                guard.delaySeconds(),
                minReplicas,
                maxLagSeconds);
    }

    /** Name to value, as {@code CONFIG SET} takes them. */
    public SortedMap<String, String> settings() {
        SortedMap<String, String> settings = new TreeMap<>();
        settings.put("cluster-replica-no-failover", yesNo(noFailover));
        settings.put("cluster-allow-replica-migration", yesNo(allowsMigration));
        settings.put("cluster-require-full-coverage", yesNo(needsFullCoverage));
        settings.put("cluster-node-timeout", Long.toString(nodeTimeoutMillis));
        settings.put("repl-diskless-sync", yesNo(disklessSync));
        settings.put("repl-diskless-sync-delay", Integer.toString(syncDelaySeconds));
        settings.put("min-replicas-to-write", Integer.toString(minReplicas));
        settings.put("min-replicas-max-lag", Integer.toString(maxLagSeconds));
        return settings;
    }

    private static String yesNo(boolean on) {
        return on ? "yes" : "no";
    }
}
