package io.slotkeeper.agent.node;

import io.slotkeeper.core.protocol.FenceValue;
import io.slotkeeper.core.protocol.SyncGuard;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Remembers the original values of the node's settings, so that they can be restored, and which process has been
 * configured. Some values are passwords, so this class never prints values.
 */
public final class NodeSettings {
    /** The {@code min-replicas-to-write} setting, which also stores the fence; see {@link FenceValue}. */
    public static final String MIN_REPLICAS = FenceValue.SETTING;

    /**
     * The seconds without an acknowledgement after which a replica no longer counts for {@code min-replicas-to-write}.
     */
    public static final String MAX_LAG = "min-replicas-max-lag";
    /** The value of {@link #MAX_LAG} under {@code write-safety strict}, which is the lowest possible. */
    public static final String STRICT_LAG = "1";
    /** How long a node may be unreachable before the other nodes consider it failing. */
    public static final String NODE_TIMEOUT = "cluster-node-timeout";
    /** The seconds for which a primary waits for more replicas before it starts a full sync. */
    public static final String SYNC_DELAY = SyncGuard.SETTING;
    /** The number of waiting replicas that ends the sync delay early; 0 disables this. Available since Redis 7.0. */
    public static final String SYNC_MAX_REPLICAS = "repl-diskless-sync-max-replicas";

    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}");

    private final Map<String, String> originalValues = new LinkedHashMap<>();
    private String unfencedMinReplicas = "0";
    /** The user's {@code min-replicas-to-write} in the config file. */
    private int configuredReplicas;
    /** Whether the fence is that of a boot guard which encodes no value, and therefore hides the one in the config file. */
    private boolean plainBootFence;
    /** Holds the Redis default until the node reports its own value. */
    private String maxLag = "10";

    private Optional<String> configuredRunId = Optional.empty();
    private Optional<String> nodeTimeout = Optional.empty();
    private boolean managed;

    /**
     * Returns whether the node is managed: one of its processes has had a lease or all required settings, and the node
     * has not been released since.
     */
    public boolean isManaged() {
        return managed;
    }

    /** Marks the node as managed or released. */
    public void managed(boolean value) {
        managed = value;
    }

    /** Returns the regular node timeout while the node temporarily uses a shorter one; empty otherwise. */
    public Optional<String> nodeTimeout() {
        return nodeTimeout;
    }

    /**
     * Records the regular node timeout while it is temporarily shortened. An empty value means that it has been
     * restored.
     */
    public void nodeTimeout(Optional<String> regularTimeout) {
        nodeTimeout = regularTimeout;
    }

    /** Returns whether this value of {@code min-replicas-max-lag} disables {@code min-replicas-to-write}. */
    public static boolean isOff(String maxLag) {
        return maxLag.equals("0");
    }

    /**
     * Records the node's {@code min-replicas-max-lag}. A value that would disable fencing is overwritten by the first
     * fence.
     */
    public void recordMaxLag(String value) {
        if (isOff(value)) {
            remember(MAX_LAG, value);
        } else if (NUMBER.matcher(value).matches()) {
            maxLag = value;
        }
    }

    /** Returns whether a replica must acknowledge every second in order to count. */
    boolean hasStrictLag() {
        return maxLag.equals(STRICT_LAG);
    }

    /** Returns the requests that make the node reject writes. */
    public List<RedisRequest> fence() {
        return List.of(RedisRequest.configSet(MAX_LAG, maxLag), RedisRequest.configSet(MIN_REPLICAS, fencedValue()));
    }

    /** Saves a setting's original value before its first change. */
    public void remember(String name, String value) {
        originalValues.putIfAbsent(name, value);
    }

    /** Returns the original values of all changed settings. */
    public Map<String, String> originalValues() {
        return Map.copyOf(originalValues);
    }

    /** Clears all state after the original values have been restored. */
    public void clear() {
        originalValues.clear();
        managed = false;
        configuredRunId = Optional.empty();
    }

    /**
     * Returns the {@code min-replicas-to-write} value that fences the node. The value encodes the previous one, so any
     * reader can recover it.
     */
    public String fencedValue() {
        return FenceValue.over(requiredReplicas());
    }

    /** Returns the {@code min-replicas-to-write} value that lifts the fence. */
    public String unfencedValue() {
        return unfencedMinReplicas;
    }

    /** Returns the number of replicas that every write needs, ignoring any fence. */
    public int requiredReplicas() {
        return Integer.parseInt(unfencedMinReplicas);
    }

    /** Changes the number of replicas that every write needs. */
    public void requireReplicas(int replicas) {
        remember(MIN_REPLICAS, unfencedMinReplicas);
        plainBootFence = false;
        unfencedMinReplicas = Integer.toString(replicas);
    }

    /** Called before the settings of a process are recorded for the first time. */
    void onNewProcess(boolean unverified) {
        plainBootFence = unverified;
    }

    /** Records the user's {@code min-replicas-to-write} in the config file, which applies once the boot fence is lifted. */
    public void recordConfiguredReplicas(int replicas) {
        configuredReplicas = replicas;
        if (plainBootFence) {
            unfencedMinReplicas = Integer.toString(replicas);
        }
    }

    /** Records the node's {@code min-replicas-to-write}. For a fence value, records the value that it encodes. */
    public void recordMinReplicas(String value) {
        plainBootFence &= value.equals(FenceValue.over(0));
        if (plainBootFence) {
            unfencedMinReplicas = Integer.toString(configuredReplicas);
        } else if (FenceValue.isFence(value)) {
            unfencedMinReplicas = Integer.toString(FenceValue.requiredReplicas(value));
        } else if (NUMBER.matcher(value).matches()) {
            unfencedMinReplicas = value;
        }
    }

    /** Records that the process with this run ID has all required settings. */
    public void markConfigured(String runId) {
        configuredRunId = Optional.of(runId);
    }

    /** Returns whether the process with this run ID has all required settings. */
    public boolean isConfigured(String runId) {
        return configuredRunId.filter(runId::equals).isPresent();
    }
}
