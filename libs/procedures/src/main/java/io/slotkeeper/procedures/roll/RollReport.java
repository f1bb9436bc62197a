package io.slotkeeper.procedures.roll;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.Cell;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.Table;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The nodes of a roll after a run or a dry run: first those that are done, then the others in their order.
 *
 * @param nodes the nodes as in the status, each with its {@code state}
 * @param failure why the roll has stopped or would be refused; empty if it has succeeded
 */
public record RollReport(
        List<ObjectNode> nodes, boolean groups, List<String> warnings, Optional<CommandFailure> failure) {
    static RollReport of(
            RollStatus status, RollProgress progress, List<String> warnings, Optional<CommandFailure> failure) {
        Stream<ObjectNode> done =
                status.nodes().stream().filter(progress::isDone).map(node -> row(node, "done"));
        Stream<ObjectNode> pending = Step.remaining(status, progress).stream()
                .flatMap(step -> step.nodes().stream())
                .map(node -> row(node, "pending"));
        return new RollReport(
                Stream.concat(done, pending).toList(), status.hasGroups(), List.copyOf(warnings), failure);
    }

    private static ObjectNode row(RollNode node, String state) {
        ObjectNode row = Json.object();
        for (String field : List.of("id", "agent", "host", "port", "zone", "shard", "role", "serverVersion")) {
            row.set(field, node.json().get(field));
        }
        return row.put("state", state);
    }

    /** Returns one row per node. */
    public Table table() {
        Table table = new Table("AGENT", "ADDRESS", "ZONE", groups ? "GROUP" : "SHARD", "ROLE", "VERSION", "STATE");
        for (ObjectNode row : nodes) {
            RollNode node = new RollNode(row);
            table.row(
                    Cell.of(node.name()),
                    Cell.of(node.host() + ":" + node.port()),
                    Cell.of(node.zone()),
                    Cell.of(node.shard()),
                    Cell.of(node.role()),
                    Cell.of(node.version()),
                    Cell.of(row.path("state").asText()));
        }
        return table;
    }

    /** Returns the document for {@code --output json}. */
    public ObjectNode json(boolean dryRun) {
        return Json.object()
                .put("dryRun", dryRun)
                .put("ok", failure.isEmpty())
                .put("problem", failure.map(CommandFailure::getMessage).orElse(null))
                .putPOJO("warnings", warnings)
                .putPOJO("nodes", nodes);
    }
}
