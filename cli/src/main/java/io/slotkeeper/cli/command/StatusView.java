package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.cli.output.Cell;
import io.slotkeeper.cli.output.Table;
import io.slotkeeper.cli.output.TextWrap;
import io.slotkeeper.commandline.Style;
import io.slotkeeper.commandline.Terminal;
import java.util.stream.Collectors;

/** Formats the response of {@code GET /v1/status} as text and a table. */
public final class StatusView {
    private StatusView() {}

    static void print(Terminal terminal, JsonNode status) {
        terminal.block(
                summary(terminal, status, Table.MAX_WIDTH) + shards(status).render(terminal.ansi()));
    }

    /** Returns the cluster summary: two or more lines, each ending with a line break. */
    public static String summary(Terminal terminal, JsonNode status, int columns) {
        Style style = status.path("ready").asBoolean() ? Style.GOOD : Style.WARNING;
        return terminal.paint(style, Json.text(status.path("phase"))) + "  version "
                + Json.text(status.path("version")) + "  leader "
                + (status.hasNonNull("leader") ? Json.text(status.path("leader")) : "none")
                + (status.hasNonNull("clusterName") ? "  cluster " + Json.text(status.path("clusterName")) : "") + "\n"
                + String.join("\n", TextWrap.lines(Json.text(status.path("text")), columns)) + "\n"
                + Json.elements(status.path("pauses"))
                        .map(pause -> terminal.paint(Style.WARNING, pause(pause)) + "\n")
                        .collect(Collectors.joining());
    }

    private static String pause(JsonNode pause) {
        String reason = Json.text(pause.path("reason"));
        return "paused: " + (pause.hasNonNull("shard") ? Json.text(pause.path("shard")) : "all shards") + ", "
                + (pause.path("leftMillis").asLong() + 999) / 1000 + " s left"
                + (reason.isEmpty() ? "" : ", " + reason);
    }

    /** Returns a table with one row per shard. */
    public static Table shards(JsonNode status) {
        Table table = new Table("SHARD", "STATE", "EPOCH>", "SLOTS>", "PRIMARY", "REPLICAS", "LAG>", "FINDINGS");
        Json.elements(status.path("shards"))
                .forEach(shard -> table.row(
                        Cell.of(Json.text(shard.path("id"))),
                        state(shard),
                        Cell.of(Json.text(shard.path("epoch"))),
                        Cell.of(Json.slotCount(shard.path("slots"))),
                        Cell.of(Json.address(shard.path("primary"))),
                        Cell.of(Json.elements(shard.path("replicas"))
                                .map(Json::address)
                                .collect(Collectors.joining(" "))),
                        Cell.of(Units.bytes(shard.path("maxLagBytes").asLong(-1))),
                        findings(shard)));
        return table;
    }

    static Cell state(JsonNode shard) {
        String state = Json.text(shard.path("state"));
        return Cell.of(
                state,
                switch (state) {
                    case "active" -> Style.GOOD;
                    case "lost" -> Style.BAD;
                    default -> Style.WARNING;
                });
    }

    private static Cell findings(JsonNode shard) {
        return Cell.of(
                Json.elements(shard.path("findings"))
                        .map(finding -> Json.text(finding.path("code")))
                        .collect(Collectors.joining(" ")),
                Style.WARNING);
    }
}
