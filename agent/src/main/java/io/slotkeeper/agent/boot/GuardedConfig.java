package io.slotkeeper.agent.boot;

import io.slotkeeper.agent.node.NodeSettings;
import io.slotkeeper.core.protocol.BootGuard;
import io.slotkeeper.core.protocol.FenceValue;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.SyncGuard;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Adds the boot guard to the text of a redis.conf, and removes it again. Pure.
 *
 * <p>The guard is only ever appended, so the user's lines stay, and apply again after a release. Its lines are recognized by their
 * values, because {@code CONFIG REWRITE} moves and merges lines.
 */
record GuardedConfig(ConfigText config, boolean standalone) {
    /** Precedes the appended lines. It survives {@code CONFIG REWRITE}, and tells a restarted agent that its node is managed. */
    static final String MARKER =
            "# Slotkeeper keeps its boot guard at the end of this file until `slotkeeper release`.";

    private static final Map<String, String> DEFAULTS = NodeConfig.DEFAULTS.settings();
    private static final String NO_PRIMARY = "no one";

    /** These keep a cluster node from acting on its own before its agent has configured it. */
    private static final List<String> CLUSTER_SETTINGS =
            List.of("cluster-replica-no-failover", "cluster-allow-replica-migration", "cluster-require-full-coverage");

    /** The defaults that the guard relies on. They are appended only where the file changes them. */
    private static final Map<String, String> ASSUMED = Map.of(
            NodeSettings.SYNC_MAX_REPLICAS,
            "0",
            NodeSettings.MAX_LAG,
            DEFAULTS.get(NodeSettings.MAX_LAG),
            "replica-read-only",
            "yes");

    boolean isMarked() {
        return config.text().contains(MARKER);
    }

    /** Returns whether a process that starts from this file accepts neither writes nor full syncs. */
    boolean hasGuard() {
        return brokenAssumptions().isEmpty()
                && (has(BootGuard.REPLICAOF, BootGuard.PARKING_ADDRESS)
                        || (config.value(FenceValue.SETTING)
                                        .filter(FenceValue::isFence)
                                        .isPresent()
                                && has(SyncGuard.SETTING, SyncGuard.UNVERIFIED.value())
                                && !has("repl-diskless-sync", "no")));
    }

    /** Returns the user's own {@code min-replicas-to-write}. A fence encodes it, but the agent's fence may predate an edit. */
    int requiredReplicas() {
        Stream<String> own = Stream.concat(
                beforeMarker().values(FenceValue.SETTING).stream(),
                afterMarker().values(FenceValue.SETTING).stream().filter(value -> !FenceValue.isFence(value)));
        return own.reduce((earlier, later) -> later)
                .or(() -> config.value(FenceValue.SETTING))
                .filter(value -> value.matches("[0-9]{1,9}"))
                .map(value -> FenceValue.isFence(value) ? FenceValue.requiredReplicas(value) : Integer.parseInt(value))
                .orElse(0);
    }

    /**
     * Returns whether the command line would cancel the guard, judged by the settings of a process that has started from this text. A
     * group's server starts as a replica either way.
     */
    boolean isOverriddenIn(Map<String, String> bootSettings) {
        return !standalone
                && Stream.of(FenceValue.SETTING, SyncGuard.SETTING)
                        .filter(name -> bootSettings.containsKey(name) && !isGuardValue(name, bootSettings.get(name)))
                        .anyMatch(name ->
                                !config.value(name).orElse(DEFAULTS.get(name)).equals(bootSettings.get(name)));
    }

    /** Returns the text with the missing lines of the guard appended. */
    String withGuard() {
        Map<String, String> missing = BootGuard.directives(requiredReplicas(), standalone);
        if (!standalone) {
            CLUSTER_SETTINGS.forEach(name -> missing.put(name, NodeConfig.REQUIRED.get(name)));
        }
        missing.putAll(brokenAssumptions());
        missing.entrySet().removeIf(directive -> has(directive.getKey(), directive.getValue()));
        ConfigText result = isMarked() ? config : config.withLine(MARKER);
        for (Map.Entry<String, String> directive : missing.entrySet()) {
            result = result.withLine(directive.getKey() + " " + directive.getValue());
        }
        return result.text();
    }

    private Map<String, String> brokenAssumptions() {
        Map<String, String> broken = new TreeMap<>(ASSUMED);
        broken.entrySet()
                .removeIf(assumed -> config.value(assumed.getKey())
                        .filter(value -> assumed.getKey().equals(NodeSettings.MAX_LAG)
                                ? NodeSettings.isOff(value)
                                : !value.equals(assumed.getValue()))
                        .isEmpty());
        return broken;
    }

    /**
     * Returns the text from which the server starts without Slotkeeper.
     *
     * @param originals the settings from before Slotkeeper, for those whose lines {@code CONFIG REWRITE} has overwritten
     */
    GuardedConfig withoutGuard(Map<String, String> originals) {
        Map<String, String> restored = new HashMap<>(originals);
        restored.put(FenceValue.SETTING, Integer.toString(requiredReplicas()));
        restored.put(BootGuard.REPLICAOF, NO_PRIMARY);
        ConfigText own = beforeMarker()
                .without((name, value) ->
                        isGuardValue(name, value) && !value.equals(restored.getOrDefault(name, value)));
        ConfigText result = own.withText(
                own.text() + afterMarker().without(GuardedConfig::isGuardValue).text());
        for (Map.Entry<String, String> original : new TreeMap<>(restored).entrySet()) {
            String name = original.getKey();
            boolean wasGuarded = config.value(name)
                    .filter(value -> isGuardValue(name, value))
                    .isPresent();
            Optional<String> left = result.value(name);
            boolean hasOwnValue =
                    left.filter(value -> !isGuardValue(name, value)).isPresent();
            String current = left.orElse(DEFAULTS.getOrDefault(name, original.getValue()));
            if (wasGuarded && !hasOwnValue && !current.equals(original.getValue())) {
                result = result.withLine(name + " " + original.getValue());
            }
        }
        return new GuardedConfig(result, standalone);
    }

    /**
     * Returns the text with the server's current role, because failovers have outdated its {@code replicaof} line.
     *
     * @param primary the host and port of the server's primary, separated by a space; empty for a primary
     */
    String withRole(Optional<String> primary) {
        String wanted = primary.orElse(NO_PRIMARY);
        if (config.value(BootGuard.REPLICAOF).orElse(NO_PRIMARY).equalsIgnoreCase(wanted)) {
            return config.text();
        }
        ConfigText result = config.without((name, value) -> name.equals(BootGuard.REPLICAOF));
        boolean needsLine =
                primary.isPresent() || result.value(BootGuard.REPLICAOF).isPresent();
        return (needsLine ? result.withLine(BootGuard.REPLICAOF + " " + wanted) : result).text();
    }

    /** Returns whether the file names that port. If not, the command line does, and other servers may share the file. */
    boolean hasPort(int port) {
        return config.value("port").orElse("6379").equals(Integer.toString(port))
                || has("tls-port", Integer.toString(port));
    }

    private static boolean isGuardValue(String name, String value) {
        return switch (name) {
            case FenceValue.SETTING -> FenceValue.isFence(value);
            case SyncGuard.SETTING -> SyncGuard.parse(value) != SyncGuard.OPEN;
            case BootGuard.REPLICAOF -> value.equals(BootGuard.PARKING_ADDRESS);
            case "repl-diskless-sync" -> value.equals("yes");
            default ->
                value.equals(CLUSTER_SETTINGS.contains(name) ? NodeConfig.REQUIRED.get(name) : ASSUMED.get(name));
        };
    }

    private boolean has(String name, String value) {
        return config.value(name).filter(value::equals).isPresent();
    }

    private ConfigText beforeMarker() {
        return isMarked()
                ? config.withText(config.text().substring(0, config.text().indexOf(MARKER)))
                : config;
    }

    private ConfigText afterMarker() {
        String rest = config.text().substring(beforeMarker().text().length());
        return config.withText(rest.replace(MARKER + "\n", "").replace(MARKER, ""));
    }
}
