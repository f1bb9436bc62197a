package io.slotkeeper.core.protocol;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The ACL users and settings that one node has locally, and that Slotkeeper could manage on all nodes. Immutable.
 *
 * @param values the values by name, as in {@link Declared}. Settings are included only if they differ from the Redis
 *     default
 */
public record NodeLocalConfig(SortedMap<String, String> values) {
    /**
     * Settings that operators commonly change at runtime, with the default that all supported servers share. Three
     * kinds are excluded: settings that depend on the machine, settings whose default differs between versions, and
     * settings that enable persistence. An operator who enables persistence in redis.conf must never find it disabled.
     */
    public static final Map<String, String> COMMON_SETTING_DEFAULTS = Map.ofEntries(
            Map.entry("active-expire-effort", "1"),
            Map.entry("activedefrag", "no"),
            Map.entry("appendfsync", "everysec"),
            Map.entry("hz", "10"),
            Map.entry("latency-monitor-threshold", "0"),
            Map.entry("lfu-decay-time", "1"),
            Map.entry("lfu-log-factor", "10"),
            Map.entry("loglevel", "notice"),
            Map.entry("maxmemory", "0"),
            Map.entry("maxmemory-policy", "noeviction"),
            Map.entry("maxmemory-samples", "5"),
            Map.entry("notify-keyspace-events", ""),
            Map.entry("slowlog-log-slower-than", "10000"),
            Map.entry("slowlog-max-len", "128"),
            Map.entry("tcp-keepalive", "300"),
            Map.entry("timeout", "0"));

    public NodeLocalConfig {
        values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
    }

    /**
     * Returns one line for each entry: the name, a space, and the value. Values with line breaks or other control
     * characters are omitted.
     */
    public String toText() {
        StringBuilder text = new StringBuilder();
        values.forEach((name, value) -> {
            if (value.chars().noneMatch(Character::isISOControl)) {
                text.append(name).append(' ').append(value).append('\n');
            }
        });
        return text.toString();
    }

    /** Parses the output of {@link #toText()}, and skips malformed lines. */
    public static NodeLocalConfig ofText(String text) {
        SortedMap<String, String> values = new TreeMap<>();
        text.lines().forEach(line -> {
            int space = line.indexOf(' ');
            if (space > 0) {
                values.put(line.substring(0, space), line.substring(space + 1));
            }
        });
        return new NodeLocalConfig(values);
    }

    /** Omits the values, which include password hashes. */
    @Override
    public String toString() {
        return "Belongings[names=" + values.keySet() + "]";
    }
}
