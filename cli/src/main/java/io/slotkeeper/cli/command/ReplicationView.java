package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.Cell;
import io.slotkeeper.commandline.Style;
import io.slotkeeper.commandline.Table;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.core.protocol.NodeCondition;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Formats in-sync sets and promotion priorities. Both are shown only where they are in use. */
final class ReplicationView {
    private ReplicationView() {}

    /** Returns the tables to append to a status or a slot map; empty if neither feature is in use. */
    static String of(Terminal terminal, JsonNode answer) {
        return section(terminal, inSyncSets(answer)) + section(terminal, priorities(answer));
    }

    private static String section(Terminal terminal, Table table) {
        return table.isEmpty() ? "" : "\n" + table.render(terminal.ansi());
    }

    private static Table inSyncSets(JsonNode answer) {
        Table table = new Table(StatusView.hasGroups(answer) ? "GROUP" : "SHARD", "ACKS>", "IN SYNC");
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
