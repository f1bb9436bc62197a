package io.slotkeeper.agent.node;

import io.slotkeeper.core.protocol.FenceValue;
import io.slotkeeper.core.protocol.SyncGuard;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What the agent remembers of its node's settings: former values, to restore them, and which process was configured. Some
 * values are passwords, so this prints none.
 */
public final class NodeSettings {
    /** Also stores the fence, see {@link FenceValue}. */
    public static final String MIN_REPLICAS = FenceValue.SETTING;

    /** Seconds since a replica was heard, after which it does not count as one. */
    public static final String MAX_LAG = "min-replicas-max-lag";
    /** Its value under {@code write-safety strict}: the least that there is. */
    public static final String STRICT_LAG = "1";
    /** How long a silent node counts as there, for the others. */
    public static final String NODE_TIMEOUT = "cluster-node-timeout";
    /** Seconds that a primary collects replicas before it feeds them a full copy. */
    public static final String SYNC_DELAY = SyncGuard.SETTING;
    /** How many waiting replicas end that time; 0 for none. Since Redis 7.0. */
    public static final String SYNC_AT_ONCE = "repl-diskless-sync-max-replicas";

    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}");

    private final Map<String, String> former = new LinkedHashMap<>();
    private String formerMinReplicas = "0";
    /** Redis' default until the node has told another one. */
    private String maxLag = "10";

    private Optional<String> configuredRun = Optional.empty();
    private Optional<String> nodeTimeout = Optional.empty();
    private boolean inCharge;

    /** Whether a process of the node has had a lease, or all settings that Slotkeeper needs, and the node was not handed back since. */
    public boolean isInCharge() {
        return inCharge;
    }

    /** That is so, or the node is handed back. */
    public void inCharge(boolean yes) {
        inCharge = yes;
    }

    /** The node timeout that counts while the node has a shorter one for some moments; empty otherwise. */
    public Optional<String> nodeTimeout() {
        return nodeTimeout;
    }

    /** The node timeout is shorter for some moments, or no longer when this is empty. */
    public void nodeTimeout(Optional<String> counts) {
        nodeTimeout = counts;
    }

    /** Whether a value of {@code min-replicas-max-lag} switches {@code min-replicas-to-write} off, whatever that is. */
    public static boolean isOff(String maxLag) {
        return maxLag.equals("0");
    }

    /** Notes what {@code min-replicas-max-lag} is. One that would make every fence useless is replaced by the first fence. */
    public void noteMaxLag(String value) {
        if (isOff(value)) {
            remember(MAX_LAG, value);
        } else if (NUMBER.matcher(value).matches()) {
            maxLag = value;
        }
    }

    /** Whether a replica has to be heard in every second. */
    boolean hasStrictLag() {
        return maxLag.equals(STRICT_LAG);
    }

    /** What makes the node refuse writes. */
    public List<Request> fence() {
        return List.of(NodeRequests.configSet(MAX_LAG, maxLag), NodeRequests.configSet(MIN_REPLICAS, fenced()));
    }

    /** Keeps a value that is about to be changed for the first time. */
    public void remember(String name, String value) {
        former.putIfAbsent(name, value);
    }

    /** The values before the first change, in the order of the changes. */
    public Map<String, String> former() {
        return Map.copyOf(former);
    }

    /** Former values are restored: there is nothing to remember any more. */
    public void forget() {
        former.clear();
        inCharge = false;
        configuredRun = Optional.empty();
    }

    /** The value that fences the node and from which the value before can be told, whoever reads it. */
    public String fenced() {
        return FenceValue.over(requiredReplicas());
    }

    /** The value that lifts a fence. */
    public String unfenced() {
        return formerMinReplicas;
    }

    /** Replicas that every write needs; of a fenced node: without the fence. */
    public int requiredReplicas() {
        return Integer.parseInt(formerMinReplicas);
    }

    /** Another number of replicas is to be needed from now on. */
    public void requireReplicas(int replicas) {
        remember(MIN_REPLICAS, formerMinReplicas);
        formerMinReplicas = Integer.toString(replicas);
    }

    /** Notes what {@code min-replicas-to-write} is; from a fence the value before it is told. */
    public void noteMinReplicas(String value) {
        if (FenceValue.isFence(value)) {
            formerMinReplicas = Integer.toString(FenceValue.requiredReplicas(value));
        } else if (NUMBER.matcher(value).matches()) {
            formerMinReplicas = value;
        }
    }

    /** The process with this run id has all settings. */
    public void configured(String runId) {
        configuredRun = Optional.of(runId);
    }

    /** Whether the process with this run id has all settings. */
    public boolean isConfigured(String runId) {
        return configuredRun.filter(runId::equals).isPresent();
    }
}
