package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Formats the stats of a history event. Phase durations come first, in the order in which the phases run. */
final class EventStats {
    private static final List<String> PHASES =
            List.of("detectMicros", "commitMicros", "promoteMicros", "publishMicros", "blockedMicros");
    /** The event's text has the epoch. The replication lag before a failover would be mistaken for its loss. */
    private static final Set<String> OMITTED = Set.of("epoch", "estimatedLossBytes");

    private EventStats() {}

    static String format(JsonNode stats) {
        List<String> parts = new ArrayList<>();
        stats.properties().stream()
                .filter(stat -> !OMITTED.contains(stat.getKey()))
                .sorted(Comparator.comparingInt(EventStats::sortOrder).thenComparing(Map.Entry::getKey))
                .forEach(stat -> parts.add(text(stat.getKey(), stat.getValue().asLong())));
        return String.join(", ", parts);
    }

    private static int sortOrder(Map.Entry<String, JsonNode> stat) {
        int phase = PHASES.indexOf(stat.getKey());
        return phase < 0 ? PHASES.size() : phase;
    }

    private static String text(String name, long value) {
        if (name.endsWith("Micros")) {
            return label(name, "Micros") + " " + Units.micros(value);
        }
        if (name.endsWith("Millis")) {
            return label(name, "Millis") + " " + Units.millis(value);
        }
        return name.endsWith("Bytes") ? label(name, "Bytes") + " " + Units.bytes(value) : label(name, "") + " " + value;
    }

    /** Converts a field name to a label: {@code movedKeys} becomes {@code moved keys}. */
    private static String label(String name, String unit) {
        String bare = name.substring(0, name.length() - unit.length());
        return bare.replaceAll("([A-Z])", " $1").toLowerCase(Locale.ROOT);
    }
}
