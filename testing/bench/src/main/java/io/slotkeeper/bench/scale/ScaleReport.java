package io.slotkeeper.bench.scale;

import io.slotkeeper.admin.Json;
import io.slotkeeper.bench.report.Distribution;
import io.slotkeeper.bench.report.Ratio;
import io.slotkeeper.bench.report.Report;
import io.slotkeeper.commandline.Cell;
import io.slotkeeper.commandline.Table;
import io.slotkeeper.commandline.Terminal;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The resource use of the coordinators for each cluster size. The component names of the nested records are JSON
 * fields.
 */
record ScaleReport(List<Row> rows) implements Report {

    /** The CPU use, in percent of one core, and the resident memory of one process. */
    record Usage(double cpuPercent, double rssMib) {}

    /**
     * The measurements while nothing fails.
     *
     * @param follower the busier follower
     */
    record IdleStats(long reportsPerSecond, Usage leader, Usage follower) {}

    /**
     * The results for one size. Times start when an agent reports the crash of its primary.
     *
     * @param order the time until the replica's agent receives the promote command. The JSON output has released this name
     * @param frame the time until the last subscriber receives the new primary
     */
    record Row(int nodes, int subscribers, IdleStats rest, Distribution order, Distribution frame, Problems trouble) {}

    /**
     * Problems that do not occur on a large enough machine. Only late leases are harmless, because the agents then use
     * peer leases.
     */
    record Problems(long lateLeases, long falseFailovers, long streamFaults) {}

    @Override
    public void print(Terminal terminal) {
        terminal.line("at rest: share of one core, resident memory");
        Table rest = new Table("NODES>", "SUBSCRIBERS>", "REPORTS/S>", "LEADER %>", "MIB>", "FOLLOWER %>", "MIB>");
        Table failovers = new Table(
                "NODES>", "SUBSCRIBERS>", "ORDER P50>", "MAX>", "FRAME P50>", "MAX>", "LATE LEASES>", "FAULTS>");
        for (Row row : rows) {
            rest.row(
                    Cell.of(row.nodes),
                    Cell.of(row.subscribers),
                    Cell.of(row.rest.reportsPerSecond),
                    cell(row.rest.leader.cpuPercent),
                    cell(row.rest.leader.rssMib),
                    cell(row.rest.follower.cpuPercent),
                    cell(row.rest.follower.rssMib));
            failovers.row(
                    Cell.of(row.nodes),
                    Cell.of(row.subscribers),
                    cell(row.order.p50()),
                    cell(row.order.max()),
                    cell(row.frame.p50()),
                    cell(row.frame.max()),
                    Cell.of(row.trouble.lateLeases),
                    Cell.of(faults(row)));
        }
        terminal.block(rest.render(terminal.ansi()));
        terminal.line("");
        terminal.line("report of a crash -> order to promote, -> frame at the last subscriber, milliseconds");
        terminal.block(failovers.render(terminal.ansi()));
        ratioLine().ifPresent(terminal::line);
    }

    /** Compares the largest size with the smallest, each in its first run, which has few subscribers. */
    Optional<String> ratioLine() {
        Row smallest = rows.get(0);
        Row largest = smallest;
        for (Row row : rows) {
            smallest = row.nodes < smallest.nodes ? row : smallest;
            largest = row.nodes > largest.nodes ? row : largest;
        }
        return smallest.nodes == largest.nodes
                ? Optional.empty()
                : Optional.of("report of a crash -> order to promote, " + largest.nodes + " nodes / " + smallest.nodes
                        + " nodes: " + Ratio.text(largest.order.p50() / smallest.order.p50()));
    }

    private static Cell cell(double value) {
        return Cell.of(Distribution.text(value));
    }

    private static long faults(Row row) {
        return row.trouble.falseFailovers + row.trouble.streamFaults;
    }

    @Override
    public String json() {
        return Json.write(Map.of("sizes", rows, "clean", clean()));
    }

    @Override
    public boolean clean() {
        return rows.stream().allMatch(row -> faults(row) == 0);
    }
}
