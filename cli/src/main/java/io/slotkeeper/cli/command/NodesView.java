package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.Cell;
import io.slotkeeper.commandline.Style;
import io.slotkeeper.commandline.Table;
import io.slotkeeper.commandline.Terminal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Formats the response of {@code GET /v1/nodes} as a table. */
public final class NodesView {
    private NodesView() {}

    static void print(Terminal terminal, JsonNode answer) {
        Table table = table(answer);
        // A program that reads the output needs each node on one line.
        int width = terminal.ansi().enabled() ? Table.MAX_WIDTH : Integer.MAX_VALUE;
        terminal.block(
                table.isEmpty() ? "No agent has registered a node yet.\n" : table.render(terminal.ansi(), width));
    }

    /** Returns a table with one row per node, including nodes that have not joined the cluster yet. */
    public static Table table(JsonNode answer) {
        boolean groups = Json.elements(answer.path("nodes")).anyMatch(node -> node.hasNonNull("group"))
                && Json.elements(answer.path("nodes"))
                        .allMatch(node -> node.hasNonNull("group") || !node.hasNonNull("id"));
        String unit = groups ? "GROUP" : "SHARD";
        Table table = new Table(
                "AGENT", "NODE", "ADDRESS", "ZONE", unit, "ROLE", "PROCESS", "LAG>", "SEEN>", "MEMBERSHIP", "NOTE");
        Json.elements(answer.path("nodes"))
                .forEach(node -> table.row(
                        Cell.of(Json.text(node.path("agent"))),
                        Cell.of(Json.shortId(node), Style.FAINT),
                        Cell.of(Json.address(node)),
                        Cell.of(Json.text(node.path("zone"))),
                        Cell.of(Json.text(node.path(node.hasNonNull("shard") ? "shard" : "group"))),
                        role(node),
                        process(node),
                        Cell.of(Units.bytes(node.path("lagBytes").asLong(-1))),
                        heartbeatAge(node),
                        membership(node),
                        note(node)));
        return table;
    }

    /** The table has no room for more columns, so the note also shows what only some nodes have. */
    private static Cell note(JsonNode node) {
        String problem = Json.text(node.path("note"));
        List<String> parts = new ArrayList<>();
        if (!problem.isEmpty()) {
            parts.add(problem);
        }
        // Priority 0 already explains why a replica is not in the in-sync set.
        if (node.has("inSync") && node.path("priority").asInt(1) != 0) {
            parts.add(node.path("inSync").asBoolean() ? "in sync" : "not in sync");
        }
        StatusView.priority(node).ifPresent(priority -> parts.add("priority " + priority));
        return Cell.of(String.join(", ", parts), problem.isEmpty() ? Style.PLAIN : Style.WARNING);
    }

    private static Cell role(JsonNode node) {
        String role = node.path("removed").asBoolean() ? "removed" : Json.text(node.path("role"));
        return Cell.of(role, role.equals("primary") ? Style.HEADING : Style.PLAIN);
    }

    private static Cell process(JsonNode node) {
        String state = Json.text(node.path("process")).toLowerCase(Locale.ROOT);
        return Cell.of(state, state.equals("up") ? Style.GOOD : Style.BAD);
    }

    private static Cell membership(JsonNode node) {
        String state = Json.text(node.path("membership"));
        return Cell.of(state, state.equals("left") ? Style.BAD : Style.PLAIN);
    }

    private static Cell heartbeatAge(JsonNode node) {
        String age = Units.millis(node.path("reportAgeMillis").asLong(-1));
        return Cell.of(age, node.path("agentAlive").asBoolean(true) ? Style.PLAIN : Style.BAD);
    }
}
