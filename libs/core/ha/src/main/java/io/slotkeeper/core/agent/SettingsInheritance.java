package io.slotkeeper.core.agent;

import io.slotkeeper.core.protocol.ShardSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Decides which of the primary's settings a replica takes over, so that it can succeed that primary. Reads no clock and does no I/O.
 *
 * <pre>
 * setting                 value on the replica
 * maxmemory               the higher one, as far as its host can hold it; a cache without a limit gets the primary's
 * maxmemory-policy        the primary's
 * notify-keyspace-events  the events of both
 * proto-max-bulk-len      the higher one
 * appendonly, save        on, if the primary has it on
 * appendfsync             the stricter one
 * </pre>
 *
 * <p>A replica keeps these values all the time, so a failover has nothing to do. It returns to its own value when the primary no longer
 * needs more. A primary is never changed, and managed settings are left out.
 */
public final class SettingsInheritance {
    private static final String LIMIT = "maxmemory";
    private static final String POLICY = "maxmemory-policy";
    private static final String EVENTS = "notify-keyspace-events";
    private static final String BULK_LENGTH = "proto-max-bulk-len";
    private static final String FSYNC = "appendfsync";
    private static final String AOF = "appendonly";
    private static final String SAVE = "save";

    /** The settings in the order in which they are changed. The limit must rise before the policy may evict. */
    public static final List<String> NAMES = List.of(LIMIT, POLICY, EVENTS, BULK_LENGTH, FSYNC, AOF, SAVE);

    /** These change only on a linked replica. Until then its files may be the last copy of the data, and must stay as they are. */
    private static final Set<String> PERSISTENCE = Set.of(FSYNC, AOF, SAVE);

    private static final List<String> FSYNC_ORDER = List.of("no", "everysec", "always");

    /** The event classes that {@code A} stands for on every server. */
    private static final String ALL_EVENTS = "g$lshzxetd";

    /** The part of a smaller host's memory that {@code maxmemory} may take. Forks, buffers and fragmentation need the rest. */
    private static final double USABLE_MEMORY = 0.75;

    /** Hosts of one type report slightly different sizes. */
    private static final double SAME_SIZE = 0.95;

    private ShardSettings held = ShardSettings.NONE;

    /** Whether the leader has sent settings, which it does only for a managed shard. */
    private boolean active;

    private String runId = "";

    /** The values that come from the node's file or from the operator. */
    private final Map<String, String> own = new HashMap<>();

    /** The values that the node has unless the operator has changed them. */
    private final Map<String, String> expected = new HashMap<>();

    private final Map<String, String> rejected = new HashMap<>();
    private boolean diskFailed;
    private String shortfall = "";

    /**
     * What the node reports.
     *
     * @param linked whether it has a link to its primary or to a replica. A restarted server calls itself a primary, but has neither
     * @param diskFails whether its last save or AOF write has failed
     * @param memoryBytes the memory of its host or container
     * @param values its values of {@link #NAMES}, without the managed ones
     */
    public record Reading(
            String runId,
            boolean primary,
            boolean linked,
            boolean diskFails,
            long memoryBytes,
            Map<String, String> values) {}

    /** Returns the last known settings of the shard's primary, or {@link ShardSettings#NONE}. */
    public ShardSettings held() {
        return held;
    }

    /** Returns what the node lacks as a successor, as a clause with its remedy; empty if it lacks nothing. */
    public String shortfall() {
        return shortfall;
    }

    public void onShardSettings(ShardSettings settings) {
        held = settings;
        active = true;
    }

    /** Stops changing the node. It keeps its values, because its data may need them. */
    public void clear() {
        held = ShardSettings.NONE;
        active = false;
        runId = "";
        shortfall = "";
    }

    /** Returns the values to set, in order. Report each result to {@link #onSet}, and then read again. */
    public Map<String, String> onRead(Reading node) {
        observe(node);
        if (node.primary() && node.linked()) {
            held = new ShardSettings(node.memoryBytes(), new TreeMap<>(node.values()));
        } else if (!active) {
            held = ShardSettings.NONE;
        }
        if (node.primary() || !active) {
            shortfall = "";
            return Map.of();
        }
        shortfall = describeShortfall(node);
        Map<String, String> changes = new LinkedHashMap<>();
        for (String name : NAMES) {
            if (node.values().containsKey(name) && (node.linked() || !PERSISTENCE.contains(name))) {
                String value = wanted(name, node);
                if (!isSame(name, value, node.values().get(name)) && !value.equals(rejected.get(name))) {
                    changes.put(name, value);
                }
            }
        }
        return changes;
    }

    /**
     * Records the result of a change.
     *
     * @param result the value that the node reports afterwards
     * @return whether the node has accepted the value
     */
    public boolean onSet(String name, String value, String result) {
        expected.put(name, result);
        if (isSame(name, value, result)) {
            rejected.remove(name);
            return true;
        }
        rejected.put(name, value);
        return false;
    }

    private void observe(Reading node) {
        if (!node.runId().equals(runId)) {
            runId = node.runId();
            expected.clear();
            rejected.clear();
            diskFailed = false;
        }
        diskFailed |= !node.primary() && node.diskFails();
        expected.keySet().retainAll(node.values().keySet());
        node.values().forEach((name, value) -> {
            if (!value.equals(expected.put(name, value))) {
                own.put(name, value);
            }
        });
    }

    private String wanted(String name, Reading node) {
        if (name.equals(LIMIT) && !canHoldLimit(node)) {
            long limit = number(own.get(LIMIT));
            return limit == 0 ? "0" : Long.toString(Math.max(limit, usableBytes(node)));
        }
        // A failing save would make the node refuse writes after its promotion.
        return diskFailed && (name.equals(AOF) || name.equals(SAVE)) ? own.get(name) : merge(name, own.get(name));
    }

    /** Returns the value of the table in the class comment, if the host is large enough. */
    private String merge(String name, String value) {
        String primary = held.values().getOrDefault(name, value);
        return switch (name) {
            case LIMIT -> mergeLimit(value, primary);
            case EVENTS -> events(value).containsAll(events(primary)) ? value : value + primary;
            case BULK_LENGTH -> number(primary) > number(value) ? primary : value;
            case FSYNC -> FSYNC_ORDER.indexOf(primary) > FSYNC_ORDER.indexOf(value) ? primary : value;
            case AOF -> primary.equals("yes") ? primary : value;
            case SAVE -> value.isEmpty() ? primary : value;
            default -> primary;
        };
    }

    private String mergeLimit(String value, String primary) {
        if (number(value) == 0) {
            return "noeviction".equals(held.values().get(POLICY)) ? value : primary;
        }
        return number(primary) == 0 || number(primary) > number(value) ? primary : value;
    }

    private boolean canHoldLimit(Reading node) {
        String merged = merge(LIMIT, own.get(LIMIT));
        long limit = number(merged);
        return merged.equals(own.get(LIMIT))
                || node.memoryBytes() >= SAME_SIZE * held.memoryBytes()
                || (limit > 0 && limit <= usableBytes(node));
    }

    private static long usableBytes(Reading node) {
        return (long) (USABLE_MEMORY * node.memoryBytes());
    }

    private String describeShortfall(Reading node) {
        List<String> clauses = new ArrayList<>();
        for (String name : NAMES) {
            String value = node.values().get(name);
            if (value == null
                    || isSame(name, value, merge(name, value))
                    || (name.equals(LIMIT) && number(value) == 0)) {
                continue;
            }
            String needed = held.values().get(name);
            if (name.equals(LIMIT) && !canHoldLimit(node)) {
                clauses.add(
                        "its " + mebibytes(node.memoryBytes()) + " of memory cannot hold the primary's maxmemory of "
                                + (number(needed) == 0 ? "0 (no limit)" : mebibytes(number(needed)))
                                + "; set a lower maxmemory on the primary, or use a larger host");
            } else if (rejected.containsKey(name) || isSame(name, value, wanted(name, node))) {
                clauses.add("it cannot use the primary's " + name + " '" + needed
                        + "'; check its log, then set that value on it");
            }
        }
        return String.join("; and ", clauses);
    }

    private static boolean isSame(String name, String one, String other) {
        return name.equals(EVENTS) ? events(one).equals(events(other)) : one.equals(other);
    }

    /** A server reorders the flags, and prints {@code A} for all classes. */
    private static Set<Integer> events(String flags) {
        return flags.replace("A", ALL_EVENTS).chars().boxed().collect(Collectors.toSet());
    }

    private static long number(String value) {
        return value.matches("[0-9]{1,18}") ? Long.parseLong(value) : Long.MAX_VALUE;
    }

    private static String mebibytes(long bytes) {
        return (bytes >> 20) + " MiB";
    }
}
