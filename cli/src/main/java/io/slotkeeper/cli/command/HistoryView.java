package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.Cell;
import io.slotkeeper.commandline.Style;
import io.slotkeeper.commandline.Table;
import io.slotkeeper.commandline.Terminal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Formats the response of {@code GET /v1/history} as a table. */
public final class HistoryView {
    private static final ZoneId ZONE = ZoneId.systemDefault();
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss").withZone(ZONE);
    private static final DateTimeFormatter DAY_AND_TIME =
            DateTimeFormatter.ofPattern("MM-dd HH:mm:ss").withZone(ZONE);

    private static final List<String> PHASES =
            List.of("detectMicros", "commitMicros", "promoteMicros", "publishMicros", "blockedMicros");

    /** The event's text has the epoch. The replication lag before a failover would be mistaken for its loss. */
    private static final Set<String> OMITTED = Set.of("epoch", "estimatedLossBytes");

    private HistoryView() {}

    static void print(Terminal terminal, JsonNode answer) {
        Table table = table(answer, HistoryView::textWithStats);
        terminal.block(table.isEmpty() ? "The history is empty.\n" : table.render(terminal.ansi()));
    }

    /** Returns a compact table, in which a promotion shows its phase durations instead of its text. */
    public static Table brief(JsonNode answer) {
        return table(answer, entry -> {
            String stats = stats(entry);
            return stats.contains("promote") ? stats : Json.text(entry.path("text"));
        });
    }

    private static Table table(JsonNode answer, Function<JsonNode, String> describeEvent) {
        Table table = new Table("TIME", "VER>", "SHARD", "REASON", "WHAT");
        DateTimeFormatter time = isAllFromToday(answer) ? TIME : DAY_AND_TIME;
        Json.elements(answer.path("history"))
                .forEach(entry -> table.row(
                        Cell.of(time.format(instant(entry)), Style.FAINT),
                        Cell.of(Json.text(entry.path("version"))),
                        Cell.of(Json.text(entry.path("shard"))),
                        Cell.of(Json.text(entry.path("code")), style(entry)),
                        Cell.of(describeEvent.apply(entry))));
        return table;
    }

    /** Returns the event's text, followed by its stats. */
    static String textWithStats(JsonNode entry) {
        String stats = stats(entry);
        String text = Json.text(entry.path("text"));
        return stats.isEmpty() ? text : text + " (" + stats + ")";
    }

    private static String stats(JsonNode entry) {
        String stats = formatStats(entry.path("figures"));
        return entry.has("loss") && !entry.has("corrects")
                ? stats + (stats.isEmpty() ? "" : ", ") + "lost writes: " + Json.text(entry.path("loss"))
                : stats;
    }

    private static boolean isAllFromToday(JsonNode answer) {
        LocalDate today = LocalDate.now(ZONE);
        return Json.elements(answer.path("history"))
                .allMatch(entry -> LocalDate.ofInstant(instant(entry), ZONE).equals(today));
    }

    private static Instant instant(JsonNode entry) {
        return Instant.ofEpochMilli(entry.path("atMillis").asLong());
    }

    private static Style style(JsonNode entry) {
        return switch (Json.text(entry.path("code"))) {
            case "NODE_REGISTERED", "FORMATION_PLANNED", "SHARD_FORMED", "RECOVERED" -> Style.GOOD;
            case "FAILOVER_REQUESTED", "SWITCHOVER_REQUESTED" -> Style.PLAIN;
            default -> Style.WARNING;
        };
    }

    /** Formats the stats of an event. Phase durations come first, in the order in which the phases run. */
    static String formatStats(JsonNode stats) {
        return stats.propertyStream()
                .filter(stat -> !OMITTED.contains(stat.getKey()))
                .sorted(Comparator.comparingInt(HistoryView::sortOrder).thenComparing(Map.Entry::getKey))
                .map(stat -> text(stat.getKey(), stat.getValue().asLong()))
                .collect(Collectors.joining(", "));
    }

    private static int sortOrder(Map.Entry<String, JsonNode> stat) {
        int phase = PHASES.indexOf(stat.getKey());
        return phase < 0 ? PHASES.size() : phase;
    }

    private static String text(String name, long value) {
        if (name.endsWith("Micros")) {
            return label(name, "Micros") + " " + Units.exactMillis(value / 1000.0);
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
