package io.slotkeeper.core.protocol;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The settings of a shard's primary that its successor needs. Every agent of the shard holds them, so they outlive the primary, its
 * host and the leader.
 *
 * @param memoryBytes the memory of the primary's host or container
 * @param values the values by name, as {@code CONFIG GET} returns them
 */
public record ShardSettings(long memoryBytes, SortedMap<String, String> values) {
    public static final ShardSettings NONE = new ShardSettings(0, new TreeMap<>());

    private static final Pattern TEXT = Pattern.compile("([0-9]{1,18})\n(.*)", Pattern.DOTALL);

    public ShardSettings {
        values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
    }

    /** Returns the form in heartbeats. No value contains a line break. */
    String toText() {
        return memoryBytes + "\n" + new NodeLocalConfig(values).toText();
    }

    static Optional<ShardSettings> ofText(String text) {
        Matcher parts = TEXT.matcher(text);
        return parts.matches()
                ? Optional.of(new ShardSettings(
                        Long.parseLong(parts.group(1)),
                        NodeLocalConfig.ofText(parts.group(2)).values()))
                : Optional.empty();
    }
}
