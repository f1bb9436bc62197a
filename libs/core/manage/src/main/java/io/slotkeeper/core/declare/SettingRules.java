package io.slotkeeper.core.declare;

import io.slotkeeper.core.protocol.Declared;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.settings.Sizes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Lists the settings that Slotkeeper cannot manage, with the reason for each, and the limits that it never lowers by itself. */
final class SettingRules {
    private static final String FENCE = "agents use it to fence a primary when another node takes over";
    private static final String GUARD =
            "agents use it to block full syncs, so that a primary that restarts without its data cannot empty its replicas";
    private static final String LOGIN = "agents set it to their own Redis credentials";
    private static final String PER_NODE = "it is specific to each node; set it in the node's redis.conf";

    private static final Map<String, String> REASONS = Map.ofEntries(
            Map.entry("min-replicas-to-write", FENCE + "; use the coordinators' --write-safety option instead"),
            Map.entry("min-slaves-to-write", FENCE + "; use the coordinators' --write-safety option instead"),
            Map.entry("min-replicas-max-lag", FENCE),
            Map.entry("min-slaves-max-lag", FENCE),
            Map.entry("repl-diskless-sync-delay", GUARD),
            Map.entry(
                    "slave-ignore-maxmemory", "a replica that evicts keys by itself would lack them after a failover"),
            Map.entry("masterauth", LOGIN),
            Map.entry("masteruser", LOGIN),
            Map.entry("primaryauth", LOGIN),
            Map.entry("primaryuser", LOGIN),
            Map.entry(
                    "requirepass",
                    "it is the password of the user 'default'; see docs/security.md for how to change it"));

    private static final List<String> PER_NODE_PREFIXES = List.of("cluster-", "tls-");
    private static final List<String> PER_NODE_NAMES = List.of(
            "aclfile",
            "bind",
            "dbfilename",
            "dir",
            "logfile",
            "port",
            "replicaof",
            "slaveof",
            "unixsocket",
            "replica-announce-ip",
            "replica-announce-port",
            "slave-announce-ip",
            "slave-announce-port",
            "appenddirname",
            "appendfilename");

    /** The former names that servers still accept, except those with {@code slave} or {@code ziplist} in them. */
    private static final Map<String, String> RENAMED = Map.of(
            "lua-time-limit", "busy-reply-threshold",
            "slowlog-log-slower-than", "commandlog-execution-slower-than",
            "slowlog-max-len", "commandlog-slow-execution-max-len");

    private static final List<String> LIMITS = List.of(Declared.SETTING + "maxmemory", Declared.SETTING + "maxclients");

    private SettingRules() {}

    /** Returns the manual changes that raise a limit above its managed value. */
    static SortedMap<String, String> raisedLimits(SortedMap<String, String> changed, Declared managed) {
        SortedMap<String, String> raised = new TreeMap<>(changed);
        raised.keySet().retainAll(LIMITS);
        raised.entrySet()
                .removeIf(each ->
                        !isHigher(each.getValue(), managed.value(each.getKey()).orElse("")));
        return raised;
    }

    /** A limit of 0 means no limit. */
    private static boolean isHigher(String value, String managed) {
        long before = Sizes.bytes(managed).orElse(0);
        long after = Sizes.bytes(value).orElse(before);
        return before > 0 && (after == 0 || after > before);
    }

    /**
     * Returns why the value conflicts with that of another name for the same setting. A running node would have the
     * value that was set last, and a restarted node the value whose name is sorted last.
     *
     * @param managed the managed settings by name
     */
    static Optional<String> aliasConflict(String name, String value, Map<String, String> managed) {
        return managed.keySet().stream()
                .filter(other -> !other.equals(name)
                        && currentName(other).equals(currentName(name))
                        && !managed.get(other).equals(value))
                .findFirst()
                .map(other -> "it is another name for " + other + ", which is already managed; set that one, or run"
                        + " `slotkeeper settings reset " + other + "` first");
    }

    private static String currentName(String name) {
        return RENAMED.getOrDefault(name, name).replace("slave", "replica").replace("ziplist", "listpack");
    }

    /** Returns why the setting cannot be managed for groups, in addition to {@link #refusalReason}. */
    static Optional<String> refusalReasonInGroups(String name) {
        if (name.startsWith("cluster-")) {
            return Optional.of("groups run without cluster mode");
        }
        return switch (name) {
            case "replica-read-only", "slave-read-only" ->
                Optional.of("Slotkeeper requires the value yes; a writable replica would accept writes and lose them");
            case "replicaof", "slaveof" ->
                Optional.of("Slotkeeper assigns the roles; use `slotkeeper switchover` to change them");
            default -> Optional.empty();
        };
    }

    /** Returns why the setting cannot be managed; empty if it can. */
    static Optional<String> refusalReason(String name) {
        if (NodeConfig.REQUIRED.containsKey(name)) {
            return Optional.of("Slotkeeper requires the value " + NodeConfig.REQUIRED.get(name)
                    + "; otherwise the servers could override the coordinators' decisions or lose data");
        }
        if (REASONS.containsKey(name)) {
            return Optional.of(REASONS.get(name));
        }
        boolean perNode =
                PER_NODE_NAMES.contains(name) || PER_NODE_PREFIXES.stream().anyMatch(name::startsWith);
        return perNode ? Optional.of(PER_NODE) : Optional.empty();
    }
}
