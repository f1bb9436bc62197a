package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.Cell;
import io.slotkeeper.commandline.Style;
import io.slotkeeper.commandline.Table;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.commandline.TextWrap;
import io.slotkeeper.core.protocol.NodeCondition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Formats the response of {@code GET /v1/status} as text and a table. */
public final class StatusView {
    private StatusView() {}

    static void print(Terminal terminal, JsonNode status) {
        terminal.block(summary(terminal, status, Table.MAX_WIDTH)
                + shards(status).render(terminal.ansi())
                + replication(terminal, status));
    }

    /** Returns the cluster summary: two or more lines, each ending with a line break. */
    public static String summary(Terminal terminal, JsonNode status, int columns) {

        List<String> lines = new ArrayList<>();
        lines.add(terminal.paint(readiness(status), Json.text(status.path("phase"))) + "  version "
                + Json.text(status.path("version")) + "  leader "
                + (status.hasNonNull("leader") ? Json.text(status.path("leader")) : "none")
                + (status.hasNonNull("clusterName") ? "  cluster " + Json.text(status.path("clusterName")) : ""));
        lines.add(String.join("\n", TextWrap.lines(Json.text(status.path("text")), columns)));
        if (status.path("insecure").asBoolean()) {
            lines.add(terminal.paint(Style.WARNING, "insecure: anyone who reaches the ports has admin access"));
        }
        if (status.has("standby")) {
            lines.add(terminal.paint(readiness(status.path("standby")), standby(status.path("standby"))));
        }
        status.path("pauses")
                .forEach(pause -> lines.add(terminal.paint(Style.WARNING, pause(pause, hasGroups(status)))));
        return String.join("\n", lines) + "\n";
    }

    private static Style readiness(JsonNode json) {
        return json.path("ready").asBoolean() ? Style.GOOD : Style.WARNING;
    }

    /** Describes the field {@code standby} of an answer in one line. */
    static String standby(JsonNode standby) {
        List<String> problems =
                Json.elements(standby.path("problems")).map(JsonNode::asText).toList();
        return standby.path("ready").asBoolean()
                ? "standby site: ready, at most "
                        + Units.bytes(standby.path("maxLagBytes").asLong()) + " behind"
                : "standby site: not ready: " + String.join("; ", problems);
    }

    private static String pause(JsonNode pause, boolean groups) {
        String all = groups ? "all groups" : "all shards";
        String reason = Json.text(pause.path("reason"));
        return "paused: " + (pause.hasNonNull("shard") ? Json.text(pause.path("shard")) : all) + ", "
                + (pause.path("leftMillis").asLong() + 999) / 1000 + " s left"
                + (reason.isEmpty() ? "" : ", " + reason);
    }

    /** Returns whether a status or a slot map lists groups. */
    static boolean hasGroups(JsonNode answer) {
        return Json.isStandalone(answer.path("shards").path(0));
    }

    /** Returns a table with one row per shard or group. The groups with problems come first. */
    public static Table shards(JsonNode status) {
        boolean groups = hasGroups(status);
        Table table = groups
                ? new Table("GROUP", "STATE", "EPOCH>", "PRIMARY", "REPLICAS", "LAG>", "FINDINGS")
                : new Table("SHARD", "STATE", "EPOCH>", "SLOTS>", "PRIMARY", "REPLICAS", "LAG>", "FINDINGS");
        Comparator<JsonNode> order = Comparator.comparingInt(shard -> groups ? -urgency(shard) : 0);
        for (JsonNode shard : Json.elements(status.path("shards")).sorted(order).toList()) {
            List<Cell> cells = new ArrayList<>(List.of(
                    Cell.of(Json.text(shard.path("id"))), state(shard), Cell.of(Json.text(shard.path("epoch")))));
            if (!groups) {
                cells.add(Cell.of(Json.slotCount(shard.path("slots"))));
            }
            cells.add(Cell.of(Json.address(shard.path("primary"))));
            cells.add(replicas(shard));
            cells.add(Cell.of(Units.bytes(shard.path("maxLagBytes").asLong(-1))));
            cells.add(findings(shard));
            table.row(cells.toArray(Cell[]::new));
        }
        return table;
    }

    /** Returns 2 for a shard that may not serve, 1 for one with another problem, and 0 for a healthy one. */
    static int urgency(JsonNode shard) {
        if (!Json.text(shard.path("state")).equals("active")
                || !Json.text(shard.path("refusal")).isEmpty()) {
            return 2;
        }
        return shard.path("findings").isEmpty() ? 0 : 1;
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

    static Cell replicas(JsonNode owner) {
        return Cell.of(Json.elements(owner.path("replicas")).map(Json::address).collect(Collectors.joining(" ")));
    }

    private static Cell findings(JsonNode shard) {
        return Cell.of(
                Json.elements(shard.path("findings"))
                        .map(finding -> Json.text(finding.path("code")))
                        .collect(Collectors.joining(" ")),
                Style.WARNING);
    }

    /** Returns the tables of in-sync sets and promotion priorities for a status or a slot map; empty if neither is in use. */
    static String replication(Terminal terminal, JsonNode answer) {
        return section(terminal, inSyncSets(answer)) + section(terminal, priorities(answer));
    }

    private static String section(Terminal terminal, Table table) {
        return table.isEmpty() ? "" : "\n" + table.render(terminal.ansi());
    }

    private static Table inSyncSets(JsonNode answer) {
        Table table = new Table(hasGroups(answer) ? "GROUP" : "SHARD", "ACKS>", "IN SYNC");
        Json.elements(answer.path("shards"))
                .filter(shard -> shard.has("acks"))
                .forEach(shard -> table.row(
                        Cell.of(Json.text(shard.path("id"))), Cell.of(Json.text(shard.path("acks"))), members(shard)));
        return table;
    }

    private static Cell members(JsonNode shard) {
        List<JsonNode> ids = Json.elements(shard.path("inSync")).toList();
        String members = Json.elements(shard.path("replicas"))
                .filter(replica -> ids.contains(replica.path("id")))
                .map(Json::address)
                .collect(Collectors.joining(" "));
        return members.isEmpty() ? Cell.of("none", Style.BAD) : Cell.of(members);
    }

    private static Table priorities(JsonNode answer) {
        Table table = new Table("AGENT", "ADDRESS", "PRIORITY>");
        Json.elements(answer.path("nodes"))
                .forEach(node -> priority(node)
                        .ifPresent(priority -> table.row(
                                Cell.of(Json.text(node.path("agent"))),
                                Cell.of(Json.address(node)),
                                Cell.of(priority))));
        return table;
    }

    /** Returns a node's priority, unless it is the default. */
    static Optional<String> priority(JsonNode node) {
        int priority = node.path("priority").asInt(NodeCondition.DEFAULT_PRIORITY);
        return priority == NodeCondition.DEFAULT_PRIORITY ? Optional.empty() : Optional.of(Integer.toString(priority));
    }
}
