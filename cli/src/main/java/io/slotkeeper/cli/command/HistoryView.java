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
import java.util.function.Function;

/** Formats the response of {@code GET /v1/history} as a table. */
public final class HistoryView {
    private static final ZoneId ZONE = ZoneId.systemDefault();
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss").withZone(ZONE);
    private static final DateTimeFormatter DAY_AND_TIME =
            DateTimeFormatter.ofPattern("MM-dd HH:mm:ss").withZone(ZONE);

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
        String stats = EventStats.format(entry.path("figures"));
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
}
