package io.slotkeeper.bench.requests;

import io.slotkeeper.admin.Json;
import io.slotkeeper.bench.report.Distribution;
import io.slotkeeper.bench.report.Ratio;
import io.slotkeeper.bench.report.Report;
import io.slotkeeper.commandline.Cell;
import io.slotkeeper.commandline.Table;
import io.slotkeeper.commandline.Terminal;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The sums over all rounds. */
record RequestsReport(int rounds, List<Pair> pairs) implements Report {
    record Row(String name, SteadyLoad.Tally tally) {}

    record Pair(Row ours, Row rival) {}

    private Stream<Row> rows() {
        return pairs.stream().flatMap(pair -> Stream.of(pair.ours(), pair.rival()));
    }

    /** Returns the lower of the two ratios of affected requests. Slotkeeper is charged at least one. */
    private double ratio() {
        return pairs.stream()
                .mapToDouble(pair -> (double) pair.rival().tally().affected()
                        / Math.max(1, pair.ours().tally().affected()))
                .min()
                .orElseThrow();
    }

    @Override
    public String json() {
        List<Map<String, Object>> variants = rows().map(row -> Map.<String, Object>of(
                        "name",
                        row.name(),
                        "failed",
                        row.tally().failed(),
                        "delayed",
                        row.tally().delayed(),
                        "longestMillis",
                        row.tally().longestNanos() / 1e6))
                .toList();
        return Json.write(Map.of("crashes", rounds, "variants", variants, "ratio", ratio(), "clean", clean()));
    }

    @Override
    public void print(Terminal terminal) {
        terminal.line("requests that failed or were delayed in " + rounds + " crashes of the primary");
        Table table = new Table("SYSTEM", "FAILED>", "DELAYED>", "LONGEST MS>");
        rows().forEach(row -> table.row(
                Cell.of(row.name()),
                Cell.of(Long.toString(row.tally().failed())),
                Cell.of(Long.toString(row.tally().delayed())),
                Cell.of(Distribution.text(row.tally().longestNanos() / 1e6))));
        terminal.block(table.render(terminal.ansi()));
        terminal.line("ratio " + Ratio.text(ratio()));
    }

    @Override
    public boolean clean() {
        return pairs.stream().allMatch(pair -> pair.ours().tally().failed() == 0);
    }
}
