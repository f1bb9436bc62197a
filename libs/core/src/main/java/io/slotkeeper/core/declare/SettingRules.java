package io.slotkeeper.core.declare;

import io.slotkeeper.core.protocol.NodeConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Settings that are not for people to declare, and why. Stateless. */
final class SettingRules {
    private static final String FENCE = "agents make a primary refuse writes by it when another one takes over";
    private static final String GUARD =
            "agents hold back copies by it, so that a primary that restarts without its data does not empty its replicas";
    private static final String LOGIN = "agents set it to what they log in with themselves";
    private static final String OWN = "it is each node's own; write it into its redis.conf";

    private static final Map<String, String> REASONS = Map.ofEntries(
            Map.entry("min-replicas-to-write", FENCE + "; use --write-safety of the coordinators"),
            Map.entry("min-slaves-to-write", FENCE + "; use --write-safety of the coordinators"),
            Map.entry("min-replicas-max-lag", FENCE),
            Map.entry("min-slaves-max-lag", FENCE),
            Map.entry("repl-diskless-sync-delay", GUARD),
            Map.entry("slave-ignore-maxmemory", "replicas that evict keys by themselves lack them when they take over"),
            Map.entry("masterauth", LOGIN),
            Map.entry("masteruser", LOGIN),
            Map.entry("primaryauth", LOGIN),
            Map.entry("primaryuser", LOGIN),
            Map.entry(
                    "requirepass",
                    "it is the password of the user 'default'; docs/security.md says how to change that"));

    private static final List<String> OWN_BEGINNINGS = List.of("cluster-", "tls-");
    private static final List<String> OWN_NAMES = List.of(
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

    private SettingRules() {}

    /** Why a setting must not be declared; absent when it may. */
    static Optional<String> why(String name) {
        if (NodeConfig.REQUIRED.containsKey(name)) {
            return Optional.of("Slotkeeper needs it to be " + NodeConfig.REQUIRED.get(name)
                    + ": else servers do by themselves what the coordinators decide, or lose data by it");
        }
        if (REASONS.containsKey(name)) {
            return Optional.of(REASONS.get(name));
        }
        boolean own = OWN_NAMES.contains(name) || OWN_BEGINNINGS.stream().anyMatch(name::startsWith);
        return own ? Optional.of(OWN) : Optional.empty();
    }
}
