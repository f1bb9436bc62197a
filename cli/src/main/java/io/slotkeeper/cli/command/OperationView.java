package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.Cell;
import io.slotkeeper.commandline.Style;
import io.slotkeeper.commandline.Table;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.core.operation.Shortfall;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats operations as text and tables. */
final class OperationView {
    /** The reason code of the refusal, and of the completed operation that the command builds from it. */
    static final String NOTHING_TO_DO = "NOTHING_TO_DO";

    private OperationView() {}

    static boolean isNothingToDo(String answer) {
        return Json.text(Json.parse(answer).path("code")).equals(NOTHING_TO_DO);
    }

    /** Merges the dry-run plans of several operations into one. */
    static String mergePlans(List<String> plans) {
        if (plans.size() == 1) {
            return plans.get(0);
        }
        ObjectNode first = (ObjectNode) Json.parse(plans.get(0));
        ArrayNode moves = first.putArray("moves");
        ArrayNode problems = first.putArray("problems");
        List<String> texts = new ArrayList<>();
        for (String plan : plans) {
            JsonNode each = Json.parse(plan);
            texts.add(Json.text(each.path("text")).replaceFirst("\\.$", ""));
            each.path("moves").forEach(moves::add);
            each.path("problems").forEach(problems::add);
        }
        first.put("text", String.join(", ", texts) + ".");
        return first.toString();
    }

    /** Prints one operation or dry-run plan. */
    static void print(Terminal terminal, JsonNode answer) {
        if (answer.path("dryRun").asBoolean()) {
            terminal.line("Would " + Json.text(answer.path("text")) + " Nothing was changed.");
        } else if (Json.text(answer.path("code")).equals(NOTHING_TO_DO)) {
            terminal.line("Nothing was changed: " + sentence(answer.path("reason")));
        } else {
            printState(terminal, answer);
        }
        terminal.block(moves(answer).render(terminal.ansi()));
        if (answer.has("memory")) {
            printMemory(terminal, answer.path("memory"));
        }
        answer.path("problems").forEach(problem -> warn(terminal, Json.text(problem.path("text"))));
    }

    /** Returns the state, with the reason code if the operation is done but has left work undone. */
    static String state(JsonNode operation) {
        String state = Json.text(operation.path("state"));
        String code = Json.text(operation.path("code"));
        if (!state.equals("done") || !Shortfall.isShortfall(code)) {
            return state;
        }
        return (Shortfall.isFailure(code) ? "incomplete" : state) + " (" + code + ")";
    }

    private static void printState(Terminal terminal, JsonNode operation) {
        String state = state(operation);
        String waitingFor = sentence(operation.path("waitingFor"));
        // For a queued operation both fields explain the wait, and waitingFor has more detail.
        String reason = state.equals("queued") && !waitingFor.isEmpty() ? "" : Json.text(operation.path("reason"));
        terminal.line(terminal.paint(
                style(state),
                "Operation " + Json.text(operation.path("id")) + " is " + state + ": " + progressSummary(operation)
                        + (reason.isEmpty() ? "." : "; " + reason)));
        if (!waitingFor.isEmpty()) {
            terminal.line("Waiting: " + waitingFor);
        }
    }

    /** Returns why an unfinished operation is waiting or is in its current state; empty if no reason is given. */
    static String statusReason(JsonNode operation) {
        String name = "Operation " + Json.text(operation.path("id"));
        String waitingFor = sentence(operation.path("waitingFor"));
        String reason = sentence(operation.path("reason"));
        if (!waitingFor.isEmpty()) {
            return name + " is waiting: " + waitingFor;
        }
        return reason.isEmpty() ? "" : name + " is " + Json.text(operation.path("state")) + ": " + reason;
    }

    /** Adds a full stop if it is missing. Only some of the coordinator's texts end with one. */
    private static String sentence(JsonNode clause) {
        String text = Json.text(clause);
        return text.isEmpty() || text.endsWith(".") ? text : text + ".";
    }

    /** A plan also has key counts and sizes, so that the operator sees big keys before they block a node. */
    private static Table moves(JsonNode answer) {
        boolean planned = answer.path("dryRun").asBoolean();
        Table moves = planned
                ? new Table("FROM", "TO", "COUNT>", "KEYS>", "MEMORY>", "LARGEST KEY>", "BIG KEYS IN", "SLOTS")
                : new Table("FROM", "TO", "COUNT>", "SLOTS");
        for (JsonNode move : answer.path("moves")) {
            List<Cell> cells = cells(move, "from", "to", "count");
            if (planned) {
                cells.add(Cell.of(move.path("keys").asText("-")));
                cells.add(Cell.of(bytes(move, "bytes")));
                cells.add(Cell.of(bytes(move, "biggestKeyBytes")));
                cells.add(Cell.of(Json.slots(move.path("bigKeySlots"))));
            }
            cells.add(Cell.of(Json.slots(move.path("slots"))));
            moves.row(cells.toArray(Cell[]::new));
        }
        return moves;
    }

    private static List<Cell> cells(JsonNode json, String... fields) {
        return Stream.of(fields)
                .map(field -> Cell.of(Json.text(json.path(field))))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private static String progressSummary(JsonNode operation) {
        JsonNode progress = operation.path("progress");
        if (progress.path("slots").asInt() == 0) {
            return Json.text(operation.path("text")).replaceAll("\\.$", "");
        }
        return operation.hasNonNull("endedAt")
                ? slots(progress) + ", " + Json.text(progress.path("keys")) + " keys moved"
                : String.join(", ", progressStats(progress));
    }

    /**
     * Returns the progress stats of a slot migration, most important first. Stats that are not known yet are left out.
     */
    static List<String> progressStats(JsonNode progress) {
        long left = progress.path("etaMillis").asLong(0);
        long keys = progress.path("keys").asLong();
        long allKeys = progress.path("keysTotal").asLong();
        long rate = progress.path("keysPerSecond").asLong();
        long bytes = progress.path("bytes").asLong();
        return Stream.of(
                        slots(progress),
                        left > 0 ? "about " + Units.millis(left) + " left" : "",
                        allKeys > keys ? keys + " of " + allKeys + " keys" : keys + " keys",
                        rate > 0 ? rate + " keys/s" : "",
                        bytes > 0 ? Units.bytes(bytes) + " moved" : "")
                .filter(stat -> !stat.isEmpty())
                .toList();
    }

    private static String slots(JsonNode progress) {
        return Json.text(progress.path("slotsDone")) + " of " + Json.text(progress.path("slots")) + " slots";
    }

    /** Prints all operations that the coordinators retain. Those of groups move no slots or keys. */
    static void printAll(Terminal terminal, JsonNode answer, boolean groups) {
        Table table = groups
                ? new Table("ID>", "KIND", "STATE", "STARTED", "REASON")
                : new Table("ID>", "KIND", "STATE", "SLOTS>", "DONE>", "KEYS>", "STARTED", "REASON");
        for (JsonNode operation : answer.path("operations")) {
            List<Cell> cells = cells(operation, "id", "kind");
            cells.add(Cell.of(state(operation), style(state(operation))));
            if (!groups) {
                cells.addAll(cells(operation.path("progress"), "slots", "slotsDone", "keys"));
            }
            cells.addAll(cells(operation, "startedAt", "reason"));
            table.row(cells.toArray(Cell[]::new));
        }
        terminal.block(table.isEmpty() ? "There are no operations yet.\n" : table.render(terminal.ansi()));
    }

    private static Style style(String state) {
        return switch (state) {
            case "done" -> Style.GOOD;
            case "running" -> Style.PLAIN;
            default -> Style.WARNING;
        };
    }

    /** Prints the effect of a rebalance by memory, for a dry run. */
    private static void printMemory(Terminal terminal, JsonNode memory) {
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
        for (JsonNode shard : memory.path("shards")) {
            if (shard.path("limitedByMaxmemory").asBoolean()) {
                warn(
                        terminal,
                        "Shard " + Json.text(shard.path("shard")) + " stays below its share because of its maxmemory.");
            }
        }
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
