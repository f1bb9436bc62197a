package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.Cell;
import io.slotkeeper.commandline.Style;
import io.slotkeeper.commandline.Table;
import io.slotkeeper.commandline.Terminal;

/** Formats the effect of a rebalance by memory, for a dry run. */
final class MemoryBalanceView {
    private MemoryBalanceView() {}

    static void print(Terminal terminal, JsonNode memory) {
        terminal.line("");
        terminal.block(shards(memory).render(terminal.ansi()));
        terminal.line("Data to move: " + bytes(memory, "bytesToMove") + ". Differences of up to "
                + bytes(memory, "toleranceBytes") + " per shard are tolerated.");
        for (JsonNode slot : memory.path("oversizedSlots")) {
            warn(
                    terminal,
                    "Slot " + Json.text(slot.path("slot")) + " on shard " + Json.text(slot.path("shard")) + " holds "
                            + bytes(slot, "bytes") + " and is too large to help: a slot cannot be split.");
        }
        Json.elements(memory.path("shards"))
                .filter(shard -> shard.path("limitedByMaxmemory").asBoolean())
                .forEach(shard -> warn(
                        terminal,
                        "Shard " + Json.text(shard.path("shard"))
                                + " stays below its share because of its maxmemory."));
    }

    private static Table shards(JsonNode memory) {
        Table table = new Table(
                "SHARD", "WEIGHT>", "MEMORY BEFORE>", "MEMORY AFTER>", "SLOTS BEFORE>", "SLOTS AFTER>", "MEASURED BY");
        for (JsonNode shard : memory.path("shards")) {
            table.row(
                    Cell.of(Json.text(shard.path("shard"))),
                    Cell.of(Json.text(shard.path("weight")).replaceFirst("\\.0$", "")),
                    Cell.of(bytes(shard, "bytesBefore")),
                    Cell.of(bytes(shard, "bytesAfter")),
                    Cell.of(Json.text(shard.path("slotsBefore"))),
                    Cell.of(Json.text(shard.path("slotsAfter"))),
                    Cell.of(Json.text(shard.path("method"))));
        }
        return table;
    }

    private static String bytes(JsonNode json, String field) {
        return Units.bytes(json.path(field).asLong(-1));
    }

    private static void warn(Terminal terminal, String text) {
        terminal.line(terminal.paint(Style.WARNING, text));
    }
}
