package io.slotkeeper.procedures.drill;

import io.slotkeeper.commandline.Cell;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.Style;
import io.slotkeeper.commandline.Table;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The result of a drill.
 *
 * @param outcomes the outcomes of the injected faults, in order
 * @param stopped the error that stopped the drill early, if any
 */
public record DrillReport(List<DrillOutcome> outcomes, Optional<CommandFailure> stopped) {
    /** Copies the list. */
    public DrillReport {
        outcomes = List.copyOf(outcomes);
    }

    /** Returns why the first failing fault failed its check, or empty if all injected faults passed. */
    public Optional<String> failure() {
        return outcomes.stream()
                .flatMap(outcome ->
                        outcome.failure().map(reason -> outcome.fault().label() + ": " + reason).stream())
                .findFirst();
    }

    /** Returns a table with one row per fault. */
    public Table table() {
        Table table =
                new Table("FAULT", "TARGET", "RTO>", "BOUND>", "CAUSE", "ERRORS", "WRITES>", "LOST>", "REPORTED>");
        for (DrillOutcome outcome : outcomes) {
            table.row(
                    Cell.of(outcome.fault().label()),
                    Cell.of(outcome.target()),
                    Cell.of(
                            String.format(Locale.ROOT, "%.1f ms", outcome.outageMillis()),
                            outcome.failure().isPresent() ? Style.BAD : Style.GOOD),
                    Cell.of(outcome.boundMillis() + " ms"),
                    Cell.of(outcome.reported().cause()),
                    Cell.of(errors(outcome)),
                    Cell.of(Long.toString(outcome.writes().acknowledged())),
                    Cell.of(Long.toString(outcome.writes().lost())),
                    Cell.of(outcome.reported().loss()));
        }
        return table;
    }

    private static String errors(DrillOutcome outcome) {
        return outcome.errors().isEmpty()
                ? "none"
                : new TreeMap<>(outcome.errors())
                        .entrySet().stream()
                                .map(error -> error.getKey() + " " + error.getValue())
                                .collect(Collectors.joining(", "));
    }

    /** Returns the report for JSON output. */
    public Map<String, Object> json() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("drills", outcomes.stream().map(DrillOutcome::json).toList());
        json.put("ok", failure().isEmpty() && stopped.isEmpty());
        failure().or(() -> stopped.map(CommandFailure::getMessage)).ifPresent(reason -> json.put("failure", reason));
        return json;
    }
}
