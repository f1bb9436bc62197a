package io.slotkeeper.procedures.roll;

import io.slotkeeper.commandline.Cell;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.Table;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The nodes of a roll after a run or a dry run: first those that are done, then the others in their order. */
public final class RollReport {
    private final List<RollNode> nodes = new ArrayList<>();
    private final boolean groups;
    private final int done;
    private final List<String> warnings;
    private final Optional<CommandFailure> failure;

    RollReport(RollStatus status, RollProgress progress, List<String> warnings, Optional<CommandFailure> failure) {
        status.nodes().stream().filter(progress::isDone).forEach(nodes::add);
        this.done = nodes.size();
        Step.remaining(status, progress).forEach(step -> nodes.addAll(step.nodes()));
        this.groups = status.hasGroups();
        this.warnings = List.copyOf(warnings);
        this.failure = failure;
    }

    /** Returns why the roll has stopped or would be refused; empty if it has succeeded. */
    public Optional<CommandFailure> failure() {
        return failure;
    }

    /** Returns one row per node. */
    public Table table() {
        Table table = new Table("AGENT", "ADDRESS", "ZONE", groups ? "GROUP" : "SHARD", "ROLE", "VERSION", "STATE");
        for (int i = 0; i < nodes.size(); i++) {
            RollNode node = nodes.get(i);
            table.row(
                    Cell.of(node.name()),
                    Cell.of(node.host() + ":" + node.port()),
                    Cell.of(node.zone()),
                    Cell.of(node.shard()),
                    Cell.of(node.role()),
                    Cell.of(node.version()),
                    Cell.of(state(i)));
        }
        return table;
    }

    /** Returns the document for {@code --output json}. */
    public Map<String, Object> json(boolean dryRun) {
        List<Map<String, Object>> rows = new ArrayList<>();
        for (int i = 0; i < nodes.size(); i++) {
            Map<String, Object> row = new LinkedHashMap<>();
            for (String field : List.of("id", "agent", "host", "port", "zone", "shard", "role", "serverVersion")) {
                row.put(field, nodes.get(i).json().get(field));
            }
            row.put("state", state(i));
            rows.add(row);
        }
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("dryRun", dryRun);
        json.put("ok", failure.isEmpty());
        json.put("problem", failure.map(CommandFailure::getMessage).orElse(null));
        json.put("warnings", warnings);
        json.put("nodes", rows);
        return json;
    }

    private String state(int row) {
        return row < done ? "done" : "pending";
    }
}
