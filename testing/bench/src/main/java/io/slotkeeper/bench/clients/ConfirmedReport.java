package io.slotkeeper.bench.clients;

import io.slotkeeper.admin.Json;
import io.slotkeeper.bench.report.Ratio;
import io.slotkeeper.bench.report.Report;
import io.slotkeeper.commandline.Cell;
import io.slotkeeper.commandline.Table;
import io.slotkeeper.commandline.Terminal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The results of {@link ConfirmedBench}, with one row for each adapter. */
public record ConfirmedReport(int threads, List<Row> rows) implements Report {
    /** The writes per second of one adapter in each round. */
    public record Row(String client, List<Double> plain, List<Double> confirmed) {
        /** Returns the ratio of confirmed to plain throughput in each pair of rounds, in ascending order. */
        List<Double> ratios() {
            return IntStream.range(0, plain.size())
                    .mapToObj(round -> confirmed.get(round) / plain.get(round))
                    .sorted()
                    .toList();
        }
    }

    /** Returns true, because a failed write ends the benchmark without a report. */
    @Override
    public boolean clean() {
        return true;
    }

    /** Prints the table. The last line is the ratio of the slowest adapter. */
    @Override
    public void print(Terminal terminal) {
        terminal.line(
                "SET with " + threads + " threads: writes per second, and confirmed / plain; medians of the rounds");
        Table table = new Table("CLIENT", "PLAIN>", "CONFIRMED>", "RATIO>", "MIN>", "MAX>");
        for (Row row : rows) {
            List<Double> ratios = row.ratios();
            table.row(
                    Cell.of(row.client()),
                    Cell.of(Long.toString(Math.round(median(row.plain())))),
                    Cell.of(Long.toString(Math.round(median(row.confirmed())))),
                    Cell.of(Ratio.text(median(ratios))),
                    Cell.of(Ratio.text(ratios.get(0))),
                    Cell.of(Ratio.text(ratios.get(ratios.size() - 1))));
        }
        terminal.block(table.render(terminal.ansi()));
        terminal.line("ratio " + Ratio.text(lowestRatio()));
    }

    @Override
    public String json() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("threads", threads);
        json.put("clients", rows.stream().map(ConfirmedReport::json).toList());
        json.put("ratio", lowestRatio());
        json.put("clean", clean());
        return Json.write(json);
    }

    private static Map<String, Object> json(Row row) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("name", row.client());
        json.put("plainPerSecond", Math.round(median(row.plain())));
        json.put("confirmedPerSecond", Math.round(median(row.confirmed())));
        json.put("ratio", median(row.ratios()));
        return json;
    }

    private double lowestRatio() {
        return rows.stream().mapToDouble(row -> median(row.ratios())).min().orElseThrow();
    }

    private static double median(List<Double> values) {
        return values.stream().sorted().toList().get((values.size() - 1) / 2);
    }
}
