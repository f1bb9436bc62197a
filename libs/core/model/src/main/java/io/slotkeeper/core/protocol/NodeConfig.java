package io.slotkeeper.core.protocol;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The settings that Slotkeeper changes on a node while it manages that node.
 *
 * @param noFailover {@code cluster-replica-no-failover}
 * @param allowsMigration {@code cluster-allow-replica-migration}; false if the server does not have this setting
 * @param needsFullCoverage {@code cluster-require-full-coverage}
 * @param nodeTimeoutMillis {@code cluster-node-timeout}
 * @param disklessSync {@code repl-diskless-sync}
 * @param syncDelaySeconds {@code repl-diskless-sync-delay}; see {@link SyncGuard}
 * @param minReplicas {@code min-replicas-to-write}; for a fenced node, the value that applies without the fence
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
    /** The Redis defaults. */
    public static final NodeConfig DEFAULTS = new NodeConfig(false, true, true, 15_000, true, 5, 0, 10);

    /** The settings that keep Redis from acting on its own while Slotkeeper manages it. */
    public static final Map<String, String> REQUIRED = Map.of(
            "cluster-replica-no-failover", "yes",
            "cluster-allow-replica-migration", "no",
            "cluster-require-full-coverage", "no",
            "cluster-node-timeout", "15000",
            "repl-diskless-sync", "yes",
            // With a value above 0, a full sync starts as soon as that many replicas are waiting, regardless of the
            // delay.
            "repl-diskless-sync-max-replicas", "0",
            // Otherwise a replica evicts keys on its own, and lacks them after a promotion.
            "replica-ignore-maxmemory", "yes");

    /** The additional required settings of a server without cluster mode. A writable replica would defeat the fence. */
    public static final Map<String, String> REQUIRED_IF_STANDALONE = Map.of("replica-read-only", "yes");

    /**
     * Settings that are also applied, unless a managed setting overrides them. They are not required, because the
     * config files and leaders of earlier releases do not set them.
     */
    public static final Map<String, String> RECOMMENDED = Map.of(
            // A primary that drops its backlog generates a new replication id, so the lag of its replicas becomes
            // unknown.
            "repl-backlog-ttl", "0",
            // Otherwise a primary whose last save or AOF write has failed crashes as soon as it becomes a replica.
            "replica-ignore-disk-write-errors", "yes",
            // Redis 8 crashes when a background VADD ... CAS completes during CLIENT PAUSE WRITE.
            "vset-force-single-threaded-execution", "yes");

    private static final NodeConfig WANTED = of(REQUIRED);

    /** Parses the result of {@code CONFIG GET}. A missing setting counts as off or 0. */
    public static NodeConfig of(Map<String, String> reported) {
        return new NodeConfig(
                isOn(reported, "cluster-replica-no-failover"),
                isOn(reported, "cluster-allow-replica-migration"),
                isOn(reported, "cluster-require-full-coverage"),
                number(reported, "cluster-node-timeout"),
                isOn(reported, "repl-diskless-sync"),
                (int) number(reported, "repl-diskless-sync-delay"),
                (int) number(reported, "min-replicas-to-write"),
                (int) number(reported, "min-replicas-max-lag"));
    }

    private static boolean isOn(Map<String, String> reported, String name) {
        return "yes".equals(reported.get(name));
    }

    private static long number(Map<String, String> reported, String name) {
        String value = reported.getOrDefault(name, "");
        return value.matches("[0-9]{1,9}") ? Long.parseLong(value) : 0;
    }

    /**
     * Returns whether all {@link #REQUIRED} settings are in effect.
     *
     * @param reported the settings that the server reported. A missing setting is unknown to that server, and is ignored
     */
    public static boolean areAsRequired(Map<String, String> reported) {
        return REQUIRED.entrySet().stream()
                .allMatch(
                        wanted -> wanted.getValue().equals(reported.getOrDefault(wanted.getKey(), wanted.getValue())));
    }

    /** Returns whether the {@link #REQUIRED} settings that this record contains are in effect. */
    public boolean isAsRequired() {
        return noFailover == WANTED.noFailover
                && allowsMigration == WANTED.allowsMigration
                && needsFullCoverage == WANTED.needsFullCoverage
                && nodeTimeoutMillis == WANTED.nodeTimeoutMillis
                && disklessSync == WANTED.disklessSync;
    }

    /**
     * Returns the settings to restore when an adopted node is released.
     *
     * <p>If the node already has all {@link #REQUIRED} settings, Slotkeeper has managed it before, and its original
     * settings are unknown. Such a node gets the Redis defaults, which re-enable automatic failover. Its
     * {@code min-replicas-to-write} and {@code min-replicas-max-lag} are kept.
     */
    public NodeConfig restoredOnRelease() {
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

    /** Returns a copy with the default sync delay if this one is a guard, which would block full syncs after a release. */
    public NodeConfig withoutSyncGuard() {
        return SyncGuard.of(syncDelaySeconds) == SyncGuard.OPEN ? this : withSyncDelay(DEFAULTS.syncDelaySeconds);
    }

    /** Describes the settings whose values differ from the given ones, as a list for messages. */
    public String describeChangesTo(Map<String, String> wanted) {
        SortedMap<String, String> current = settings();
        return new TreeMap<>(wanted)
                .entrySet().stream()
                        .filter(setting -> current.containsKey(setting.getKey()))
                        .filter(setting -> !setting.getValue().equals(current.get(setting.getKey())))
                        .map(setting -> setting.getKey() + " " + setting.getValue() + " (now "
                                + current.get(setting.getKey()) + ")")
                        .collect(Collectors.joining(", "));
    }

    /** Returns a copy whose sync delay stores that guard state. */
    public NodeConfig withSyncGuard(SyncGuard guard) {
        return withSyncDelay(guard.delaySeconds());
    }

    private NodeConfig withSyncDelay(int seconds) {
        return new NodeConfig(
                noFailover,
                allowsMigration,
                needsFullCoverage,
                nodeTimeoutMillis,
                disklessSync,
                seconds,
                minReplicas,
                maxLagSeconds);
    }

    /** Returns the settings as names and values for {@code CONFIG SET}. */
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
