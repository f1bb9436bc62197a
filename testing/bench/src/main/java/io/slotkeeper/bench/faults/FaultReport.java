package io.slotkeeper.bench.faults;

import io.slotkeeper.admin.Json;
import io.slotkeeper.bench.report.Distribution;
import io.slotkeeper.bench.report.Ratio;
import io.slotkeeper.bench.report.Report;
import io.slotkeeper.commandline.Cell;
import io.slotkeeper.commandline.Style;
import io.slotkeeper.commandline.Table;
import io.slotkeeper.commandline.Terminal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The results of one run of the fault benchmark.
 *
 * @param kinds the faults, in column order
 * @param results the results by system, in row order
 */
public record FaultReport(List<BenchFault> kinds, Map<String, Map<BenchFault, FaultResult>> results) implements Report {
    private static final List<String> OURS =
            List.of(FaultBench.Contender.SLOTKEEPER.label(), FaultBench.Contender.SLOTKEEPER_FAST.label());

    /** Copies the list. */
    public FaultReport {
        kinds = List.copyOf(kinds);
    }

    /** Returns whether Slotkeeper recovered from every measured fault, without split-brain. */
    @Override
    public boolean clean() {
        return ours().flatMap(name -> results.get(name).values().stream()).allMatch(FaultResult::clean);
    }

    /** Returns Slotkeeper's variants in this run. The plain ratios are those of the first one. */
    private Stream<String> ours() {
        return OURS.stream().filter(results::containsKey);
    }

    /**
     * Returns the p50 of the fastest other system divided by Slotkeeper's; empty if either side has no measurement.
     *
     * @param kind the fault
     */
    OptionalDouble ratio(BenchFault kind) {
        return ours().findFirst().map(name -> ratio(name, kind)).orElse(OptionalDouble.empty());
    }

    private OptionalDouble ratio(String variant, BenchFault kind) {
        OptionalDouble ours = p50(variant, kind);
        OptionalDouble best = results.keySet().stream()
                .filter(name -> !OURS.contains(name))
                .map(name -> p50(name, kind))
                .filter(OptionalDouble::isPresent)
                .mapToDouble(OptionalDouble::getAsDouble)
                .min();
        return ours.isEmpty() || best.isEmpty()
                ? OptionalDouble.empty()
                : OptionalDouble.of(best.getAsDouble() / ours.getAsDouble());
    }

    /**
     * Returns the geometric mean of the ratios for the faults that both sides recovered from; empty if there is none.
     */
    OptionalDouble ratio() {
        double[] logs = kinds.stream()
                .map(this::ratio)
                .filter(OptionalDouble::isPresent)
                .mapToDouble(each -> Math.log(each.getAsDouble()))
                .toArray();
        return logs.length == 0
                ? OptionalDouble.empty()
                : OptionalDouble.of(Math.exp(Arrays.stream(logs).average().orElseThrow()));
    }

    /** Returns the ratios of one of Slotkeeper's variants, by the label of the fault. */
    private Map<String, Double> ratios(String variant) {
        Map<String, Double> ratios = new LinkedHashMap<>();
        kinds.forEach(kind -> ratio(variant, kind).ifPresent(value -> ratios.put(kind.label(), value)));
        return ratios;
    }

    private OptionalDouble p50(String name, BenchFault kind) {
        FaultResult each = results.getOrDefault(name, Map.of()).get(kind);
        return each == null || each.recoveryNanos().isEmpty()
                ? OptionalDouble.empty()
                : OptionalDouble.of(Distribution.ofNanos(each.recoveryNanos()).p50());
    }

    /** Prints the table, a line for each skipped or failed measurement, and the ratio as the last line. */
    @Override
    public void print(Terminal terminal) {
        terminal.line("fault -> first accepted write in every shard that was hit, milliseconds: p50 (min-max, rounds)");
        List<String> headings = new ArrayList<>(List.of("VARIANT"));
        kinds.forEach(kind -> headings.add(kind.label().toUpperCase(Locale.ROOT) + ">"));
        Table table = new Table(headings.toArray(String[]::new));
        results.forEach((name, byKind) -> {
            List<Cell> cells = new ArrayList<>(List.of(Cell.of(name)));
            kinds.forEach(kind -> cells.add(cell(byKind.get(kind))));
            table.row(cells.toArray(Cell[]::new));
        });
        terminal.block(table.render(terminal.ansi()));
        printLosses(terminal);
        results.forEach((name, byKind) -> kinds.forEach(kind -> {
            FaultResult each = byKind.get(kind);
            each.skipReason()
                    .ifPresent(reason -> terminal.line(name + ", " + kind.label() + ": not measured here: " + reason));
            each.failure()
                    .ifPresent(reason -> terminal.line(
                            terminal.paint(Style.BAD, name + ", " + kind.label() + " FAILED: " + reason)));
        }));
        kinds.forEach(kind ->
                ratio(kind).ifPresent(value -> terminal.line("ratio for " + kind.label() + ": " + Ratio.text(value))));
        for (String name : ours().skip(1).toList()) {
            ratios(name)
                    .forEach((fault, value) ->
                            terminal.line("ratio for " + fault + " with " + name + ": " + Ratio.text(value)));
        }
        ratio().ifPresent(value -> terminal.line("ratio " + Ratio.text(value)));
    }

    private void printLosses(Terminal terminal) {
        Map<String, List<PartitionLoss>> losses = new LinkedHashMap<>();
        results.forEach((name, byKind) -> byKind.values().stream()
                .filter(each -> !each.losses().isEmpty())
                .forEach(each -> losses.put(name, each.losses())));
        if (losses.isEmpty()) {
            return;
        }
        terminal.line(
                "silence: acknowledged writes of one client beside the partitioned primary, per round: p50 (min-max)");
        Table table = new Table("VARIANT", "LOST>", "ACCEPTED AFTER THE SUCCESSOR'S FIRST WRITE>");
        losses.forEach((name, rounds) -> table.row(
                Cell.of(name), counts(rounds, PartitionLoss::lost), counts(rounds, PartitionLoss::splitBrain)));
        terminal.block(table.render(terminal.ansi()));
    }

    private static Cell counts(List<PartitionLoss> rounds, ToLongFunction<PartitionLoss> count) {
        long[] sorted = rounds.stream().mapToLong(count).sorted().toArray();
        return Cell.of(sorted[(sorted.length - 1) / 2] + " (" + sorted[0] + "-" + sorted[sorted.length - 1] + ")");
    }

    private static Cell cell(FaultResult each) {
        if (each.recoveryNanos().isEmpty()) {
            return each.unrecovered() > 0 ? Cell.of("never", Style.BAD) : Cell.of("-");
        }
        Distribution values = Distribution.ofNanos(each.recoveryNanos());
        String never = each.unrecovered() > 0 ? ", never " + each.unrecovered() : "";
        return Cell.of(Distribution.text(values.p50()) + " (" + Distribution.text(values.min()) + "-"
                + Distribution.text(values.max()) + ", " + each.recoveryNanos().size() + never + ")");
    }

    /** Returns the results as one JSON document. */
    @Override
    public String json() {
        Map<String, Object> variants = new LinkedHashMap<>();
        results.forEach((name, byKind) -> {
            Map<String, Object> faults = new LinkedHashMap<>();
            kinds.forEach(kind -> faults.put(kind.label(), json(byKind.get(kind))));
            variants.put(name, faults);
        });
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("variants", variants);
        json.put("ratios", ours().findFirst().map(this::ratios).orElse(Map.of()));
        Map<String, Object> byVariant = new LinkedHashMap<>();
        ours().forEach(name -> byVariant.put(name, ratios(name)));
        json.put("ratiosByVariant", byVariant);
        ratio().ifPresent(value -> json.put("ratio", value));
        json.put("clean", clean());
        return Json.write(json);
    }

    private static Map<String, Object> json(FaultResult each) {
        Map<String, Object> json = new LinkedHashMap<>();
        if (!each.recoveryNanos().isEmpty()) {
            json.put("recovery", Distribution.ofNanos(each.recoveryNanos()).json());
        }
        json.put("unrecovered", each.unrecovered());
        if (!each.losses().isEmpty()) {
            json.put(
                    "lostWrites",
                    each.losses().stream().map(PartitionLoss::lost).toList());
            json.put(
                    "splitBrainWrites",
                    each.losses().stream().map(PartitionLoss::splitBrain).toList());
        }
        each.skipReason().ifPresent(reason -> json.put("notMeasured", reason));
        each.failure().ifPresent(reason -> json.put("failure", reason));
        return json;
    }
}
