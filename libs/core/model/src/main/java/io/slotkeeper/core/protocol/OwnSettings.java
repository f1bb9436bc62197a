package io.slotkeeper.core.protocol;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The operator's values of the settings that Slotkeeper replaces on one node, apart from those in {@link NodeConfig}. It holds no
 * secret: a replication login is replaced only if it has no password.
 */
public record OwnSettings(SortedMap<String, String> values) {
    public static final OwnSettings NONE = new OwnSettings(new TreeMap<>());

    public OwnSettings {
        values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
    }

    /** Returns the values that Slotkeeper sets instead, without the replication login. */
    public static SortedMap<String, String> replacements(boolean standalone) {
        SortedMap<String, String> all = new TreeMap<>(NodeConfig.RECOMMENDED);
        all.putAll(NodeConfig.REQUIRED);
        all.putAll(standalone ? NodeConfig.REQUIRED_IF_STANDALONE : Map.of());
        all.keySet().removeAll(NodeConfig.DEFAULTS.settings().keySet());
        return all;
    }

    /** Returns these values, overridden by the given ones. */
    public OwnSettings with(OwnSettings newer) {
        SortedMap<String, String> merged = new TreeMap<>(values);
        merged.putAll(newer.values);
        return new OwnSettings(merged);
    }

    /** Describes each replacement, for messages. */
    public Stream<String> describeChanges() {
        Map<String, String> replacements = replacements(true);
        return values.entrySet().stream()
                .map(own -> replacements.containsKey(own.getKey())
                        ? own.getKey() + " " + replacements.get(own.getKey()) + " (now " + own.getValue() + ")"
                        : own.getKey() + " from its agent's login");
    }

    /** Describes each value that a release restores, for messages. */
    public Stream<String> describeValues() {
        return values.entrySet().stream()
                .map(own -> own.getKey() + " " + (own.getValue().isEmpty() ? "\"\"" : own.getValue()));
    }
}
