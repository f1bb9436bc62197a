package io.slotkeeper.core.protocol;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a node has for itself, and could have alike with all others. Immutable.
 *
 * @param values by names as in {@link Declared}; settings only where they differ from what Redis starts with
 */
public record Belongings(SortedMap<String, String> values) {
    /**
     * Settings that people change in operation, with what every supported server starts with. Left out is what servers set by the machine they
     * are on, what has another default from one version to the next, and whether data are saved: who switches that on in redis.conf must not
     * find it off.
     */
    public static final Map<String, String> USUAL_SETTINGS = Map.ofEntries(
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

    public Belongings {
        values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
    }

    /** A line for each: the name, a blank, and the value. What has several lines itself is left out. */
    public String toText() {
        StringBuilder text = new StringBuilder();
        values.forEach((name, value) -> {
            if (value.chars().noneMatch(Character::isISOControl)) {
                text.append(name).append(' ').append(value).append('\n');
            }
        });
        return text.toString();
    }

    /** Reads {@link #toText()}; passes over lines that it does not understand. */
    public static Belongings ofText(String text) {
        SortedMap<String, String> values = new TreeMap<>();
        text.lines().forEach(line -> {
            int blank = line.indexOf(' ');
            if (blank > 0) {
                values.put(line.substring(0, blank), line.substring(blank + 1));
            }
        });
        return new Belongings(values);
    }

    /** Without values: passwords are among them, if only their hashes. */
    @Override
    public String toString() {
        return "Belongings[names=" + values.keySet() + "]";
    }
}
