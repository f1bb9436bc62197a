package io.slotkeeper.bench.rebalance;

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

/** The results of all systems: Slotkeeper first, then redis-cli with its defaults, then any others. */
public final class RebalanceReport implements Report {
    private final List<RebalanceOutcome> outcomes;

    RebalanceReport(List<RebalanceOutcome> outcomes) {
        this.outcomes = List.copyOf(outcomes);
    }

    /** Returns whether Slotkeeper's run had no wrong replies, changed keys, leftover keys or errors. */
    @Override
    public boolean clean() {
        return outcomes.get(0).clean();
    }

    /**
     * Prints the table, and a comparison with each other system. The last line is the speed ratio against redis-cli
     * with its defaults, if that was measured.
     */
    @Override
    public void print(Terminal terminal) {
        terminal.line("rebalance to one more shard under load; latencies of clients in milliseconds, IDLE: p99 before");
        Table table = new Table(
                "VARIANT",
                "SECONDS>",
                "KEYS>",
                "KEYS/S>",
                "IDLE>",
                "P50>",
                "P99>",
                "MAX>",
                "ERRORS>",
                "WRONG>",
                "CHANGED>");
        for (RebalanceOutcome outcome : outcomes) {
            table.row(
                    Cell.of(outcome.name()),
                    Cell.of(Ratio.text(outcome.seconds())),
                    Cell.of(Long.toString(outcome.moved())),
                    Cell.of(Long.toString(Math.round(outcome.keysPerSecond()))),
                    Cell.of(Distribution.text(outcome.idle().p99())),
                    Cell.of(Distribution.text(outcome.busy().p50())),
                    Cell.of(Distribution.text(outcome.busy().p99())),
                    Cell.of(Distribution.text(outcome.busy().max())),
                    Cell.of(Long.toString(outcome.errors())),
                    Cell.of(outcome.wrong()),
                    Cell.of(Long.toString(outcome.changed() + outcome.leftoverKeys())));
        }
        terminal.block(table.render(terminal.ansi()));
        for (RebalanceOutcome outcome : outcomes) {
            if (!outcome.firstProblem().isEmpty()) {
                terminal.line(terminal.paint(Style.BAD, outcome.name() + ": " + outcome.firstProblem()));
            }
        }
        for (RebalanceOutcome other : others()) {
            terminal.line("against " + other.name() + ": " + Ratio.text(speedRatio(other)) + " times the speed, "
                    + Ratio.text(p99Ratio(other)) + " times the p99");
        }
        ratio().ifPresent(value -> terminal.line("ratio " + Ratio.text(value)));
    }

    /** Returns the results as one JSON document. */
    @Override
    public String json() {
        List<Map<String, Object>> variants = new ArrayList<>();
        for (RebalanceOutcome outcome : outcomes) {
            Map<String, Object> json = new LinkedHashMap<>();
            json.put("name", outcome.name());
            json.put("seconds", outcome.seconds());
            json.put("keys", outcome.moved());
            json.put("keysPerSecond", outcome.keysPerSecond());
            json.put("idle", outcome.idle().json());
            json.put("moving", outcome.busy().json());
            json.put("errors", outcome.errors());
            json.put("wrong", outcome.wrong());
            json.put("changed", outcome.changed());
            json.put("strays", outcome.leftoverKeys());
            json.put("complaint", outcome.firstProblem());
            variants.add(json);
        }
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("variants", variants);
        json.put("comparisons", others().stream().map(this::comparison).toList());
        ratio().ifPresent(value -> json.put("ratio", value));
        json.put("clean", clean());
        return Json.write(json);
    }

    private Map<String, Object> comparison(RebalanceOutcome other) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("against", other.name());
        json.put("speedRatio", speedRatio(other));
        json.put("p99Ratio", p99Ratio(other));
        return json;
    }

    private List<RebalanceOutcome> others() {
        return outcomes.subList(1, outcomes.size());
    }

    private OptionalDouble ratio() {
        return others().stream().mapToDouble(this::speedRatio).findFirst();
    }

    /** A value above 1 favors Slotkeeper. */
    private double speedRatio(RebalanceOutcome other) {
        return outcomes.get(0).keysPerSecond() / other.keysPerSecond();
    }

    /** A value below 1 favors Slotkeeper. */
    private double p99Ratio(RebalanceOutcome other) {
        return outcomes.get(0).busy().p99() / other.busy().p99();
    }
}
