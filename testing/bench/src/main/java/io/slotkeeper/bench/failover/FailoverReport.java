package io.slotkeeper.bench.failover;

import io.slotkeeper.admin.Json;
import io.slotkeeper.bench.report.Distribution;
import io.slotkeeper.bench.report.Ratio;
import io.slotkeeper.bench.report.Report;
import io.slotkeeper.commandline.Cell;
import io.slotkeeper.commandline.Style;
import io.slotkeeper.commandline.Table;
import io.slotkeeper.commandline.Terminal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;

/**
 * The results of one run of the failover benchmark.
 *
 * @param ours Slotkeeper
 * @param floor the promotion that the benchmark triggers directly
 * @param natives the native clusters, by node timeout in milliseconds
 */
record FailoverReport(
        FailoverOutcome ours, FailoverOutcome floor, Map<Integer, FailoverOutcome> natives, List<String> notes)
        implements Report {
    /** Copies the collections, and sorts the native clusters by timeout. */
    FailoverReport {
        natives = new TreeMap<>(natives);
        notes = List.copyOf(notes);
    }

    /** Returns whether every system recovered from every kill, and Slotkeeper published each failover correctly. */
    @Override
    public boolean clean() {
        return all().stream().allMatch(FailoverOutcome::clean);
    }

    /** Returns the native p50 divided by Slotkeeper's; empty if either has no measurement. */
    OptionalDouble ratio(int nodeTimeout) {
        FailoverOutcome theirs = natives.get(nodeTimeout);
        return theirs == null ? OptionalDouble.empty() : divide(theirs, ours);
    }

    private static OptionalDouble divide(FailoverOutcome dividend, FailoverOutcome divisor) {
        if (dividend.recoveryNanos().isEmpty() || divisor.recoveryNanos().isEmpty()) {
            return OptionalDouble.empty();
        }
        return OptionalDouble.of(Distribution.ofNanos(dividend.recoveryNanos()).p50()
                / Distribution.ofNanos(divisor.recoveryNanos()).p50());
    }

    /** Prints the tables and notes. The last line is the ratio. */
    @Override
    public void print(Terminal terminal) {
        terminal.line("kill -9 of a primary -> first accepted write, milliseconds");
        terminal.block(recoveries().render(terminal.ansi()));
        ours.evidence().ifPresent(evidence -> print(terminal, evidence));
        all().stream()
                .flatMap(outcome -> outcome.failure().stream().map(text -> outcome.name() + " FAILED: " + text))
                .forEach(text -> terminal.line(terminal.paint(Style.BAD, text)));
        notes.forEach(terminal::line);
        divide(ours, floor).ifPresent(value -> terminal.line("slotkeeper / floor: " + Ratio.text(value)));
        List<Integer> timeouts = new ArrayList<>(natives.keySet());
        for (int timeout : timeouts) {
            boolean last = timeout == timeouts.get(timeouts.size() - 1);
            ratio(timeout)
                    .ifPresent(value -> terminal.line(
                            (last ? "ratio " : "ratio to native " + timeout + " ms: ") + Ratio.text(value)));
        }
    }

    private List<FailoverOutcome> all() {
        List<FailoverOutcome> all = new ArrayList<>(List.of(ours, floor));
        all.addAll(natives.values());
        return all;
    }

    private Table recoveries() {
        Table table = new Table("VARIANT", "KILLS>", "MIN>", "P50>", "P99>", "MAX>", "ACKNOWLEDGED>", "LOST>");
        for (FailoverOutcome outcome : all()) {
            List<Cell> cells = new ArrayList<>(List.of(
                    Cell.of(outcome.name()), Cell.of(outcome.recoveryNanos().size() + "/" + outcome.kills())));
            cells.addAll(statCells(outcome.recoveryNanos()));
            cells.add(Cell.of(
                    outcome.writes().map(w -> Long.toString(w.acknowledged())).orElse("-")));
            cells.add(Cell.of(
                    outcome.writes().map(w -> Integer.toString(w.lost().size())).orElse("-")));
            table.row(cells.toArray(Cell[]::new));
        }
        return table;
    }

    private static void print(Terminal terminal, SlotkeeperEvidence evidence) {
        terminal.line("");
        terminal.line("Slotkeeper's phases, from its history, and the change frame at a subscriber, milliseconds");
        Table table = new Table("PHASE", "FIGURES>", "MIN>", "P50>", "P99>", "MAX>");
        for (String phase : SlotkeeperEvidence.PHASES) {
            row(table, phase, evidence.phaseNanos().get(phase));
        }
        row(table, "kill -> frame", evidence.stream().frameNanos());
        terminal.block(table.render(terminal.ansi()));
        terminal.line("");
        SlotkeeperEvidence.Stream stream = evidence.stream();
        terminal.line("versions without gap: " + (stream.faults().isEmpty() ? "yes" : "NO") + " (" + stream.changes()
                + " changes up to version " + stream.version() + ", a change frame for "
                + stream.frameNanos().size() + " kills)");
        stream.faults().forEach(fault -> terminal.line(terminal.paint(Style.BAD, "  " + fault)));
        terminal.line("reported estimate of the loss: " + evidence.estimatedLossBytes() + " bytes in "
                + evidence.activations() + " failovers");
    }

    private static void row(Table table, String phase, List<Long> nanos) {
        List<Cell> cells = new ArrayList<>(List.of(Cell.of(phase), Cell.of(nanos.size())));
        cells.addAll(statCells(nanos));
        table.row(cells.toArray(Cell[]::new));
    }

    private static List<Cell> statCells(List<Long> nanos) {
        if (nanos.isEmpty()) {
            return List.of(Cell.of("-"), Cell.of("-"), Cell.of("-"), Cell.of("-"));
        }
        Distribution values = Distribution.ofNanos(nanos);
        return List.of(
                Cell.of(Distribution.text(values.min())),
                Cell.of(Distribution.text(values.p50())),
                Cell.of(Distribution.text(values.p99())),
                Cell.of(Distribution.text(values.max())));
    }

    @Override
    public String json() {
        return Json.write(document());
    }

    /** Returns the content of the JSON document. */
    Map<String, Object> document() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("variants", all().stream().map(FailoverReport::json).toList());
        ours.evidence().ifPresent(evidence -> json.put("slotkeeper", json(evidence)));
        Map<String, Object> ratios = new LinkedHashMap<>();
        natives.keySet()
                .forEach(timeout -> ratio(timeout).ifPresent(value -> ratios.put(Integer.toString(timeout), value)));
        json.put("ratios", ratios);
        natives.keySet().stream()
                .reduce((first, second) -> second)
                .ifPresent(timeout -> ratio(timeout).ifPresent(value -> json.put("ratio", value)));
        divide(ours, floor).ifPresent(value -> json.put("timesFloor", value));
        json.put("notes", notes);
        json.put("clean", clean());
        return json;
    }

    private static Map<String, Object> json(FailoverOutcome outcome) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("name", outcome.name());
        json.put("kills", outcome.kills());
        json.put("recovered", outcome.recoveryNanos().size());
        if (!outcome.recoveryNanos().isEmpty()) {
            json.put("recovery", Distribution.ofNanos(outcome.recoveryNanos()).json());
        }
        outcome.writes().ifPresent(writes -> {
            json.put("acknowledged", writes.acknowledged());
            json.put("lost", writes.lost().size());
            json.put("unreadable", writes.unreadable().size());
        });
        outcome.failure().ifPresent(text -> json.put("failure", text));
        return json;
    }

    private static Map<String, Object> json(SlotkeeperEvidence evidence) {
        Map<String, Object> json = new LinkedHashMap<>();
        Map<String, Object> phases = new LinkedHashMap<>();
        for (String phase : SlotkeeperEvidence.PHASES) {
            List<Long> values = evidence.phaseNanos().get(phase);
            if (!values.isEmpty()) {
                phases.put(phase, Distribution.ofNanos(values).json());
            }
        }
        json.put("phases", phases);
        if (!evidence.stream().frameNanos().isEmpty()) {
            json.put(
                    "killToFrame",
                    Distribution.ofNanos(evidence.stream().frameNanos()).json());
        }
        json.put("changes", evidence.stream().changes());
        json.put("frames", evidence.stream().frameNanos().size());
        json.put("version", evidence.stream().version());
        json.put("faults", evidence.stream().faults());
        json.put("failovers", evidence.activations());
        json.put("estimatedLossBytes", evidence.estimatedLossBytes());
        return json;
    }
}
