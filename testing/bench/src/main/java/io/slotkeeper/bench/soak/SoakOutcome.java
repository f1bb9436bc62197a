package io.slotkeeper.bench.soak;

import io.slotkeeper.admin.Json;
import io.slotkeeper.bench.report.Distribution;
import io.slotkeeper.bench.report.Report;
import io.slotkeeper.commandline.Cell;
import io.slotkeeper.commandline.Style;
import io.slotkeeper.commandline.Table;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.testkit.HistoryChecker;
import io.slotkeeper.testkit.Percentiles;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The results of a soak run.
 *
 * @param seconds the duration of the CPU load
 * @param stress the CPU load and limit that were applied
 * @param falseFailovers one sentence for each election, although no node had failed
 * @param endedServers the nodes whose run ID changed during the run
 * @param diagnoses the number of diagnoses and decisions not to act, by reason code
 * @param streamFaults version gaps and other faults of the slot stream
 * @param errors the writers' failed attempts, by kind
 * @param latencies the write latencies, from the first attempt to the OK
 * @param writes the check of the acknowledged writes
 */
public record SoakOutcome(
        long seconds,
        CpuStress stress,
        List<String> falseFailovers,
        List<String> endedServers,
        Map<String, Long> diagnoses,
        List<String> streamFaults,
        Map<String, Long> errors,
        Percentiles latencies,
        HistoryChecker.Report writes)
        implements Report {
    private static final String FENCED = "NOREPLICAS";

    /** Copies the collections. */
    public SoakOutcome {
        falseFailovers = List.copyOf(falseFailovers);
        endedServers = List.copyOf(endedServers);
        diagnoses = new TreeMap<>(diagnoses);
        streamFaults = List.copyOf(streamFaults);
        errors = new TreeMap<>(errors);
    }

    /** Returns whether there was no failover, server restart, refused write, missed version or lost write. */
    @Override
    public boolean clean() {
        return falseFailovers.isEmpty()
                && endedServers.isEmpty()
                && refused() == 0
                && streamFaults.isEmpty()
                && writes.clean();
    }

    /** Returns the number of writes that a fenced primary refused. */
    private long refused() {
        return errors.getOrDefault(FENCED, 0L);
    }

    /** Prints the table and any problems. The last line is the number of false failovers. */
    @Override
    public void print(Terminal terminal) {
        Table table = new Table("WHAT", "FIGURE");
        table.row(
                Cell.of("busy for"),
                Cell.of(seconds + " s, beside " + stress.burners() + " processes that take all they get"));
        stress.cpuLimit()
                .ifPresent(share ->
                        table.row(Cell.of("coordinator and agents held to"), Cell.of(share + " of a core each")));
        table.row(Cell.of("acknowledged writes"), Cell.of(Long.toString(writes.acknowledged())));
        table.row(
                Cell.of("lost or unreadable"),
                Cell.of(writes.lost().size() + writes.unreadable().size()));
        table.row(
                Cell.of("write latency, ms"),
                Cell.of("p50 " + Distribution.text(latencies.millis(50)) + ", p99 "
                        + Distribution.text(latencies.millis(99)) + ", worst "
                        + Distribution.text(latencies.maxMillis())));
        table.row(Cell.of("client errors"), Cell.of(text(errors)));
        table.row(Cell.of("refused writes"), Cell.of(Long.toString(refused())));
        table.row(
                Cell.of("servers that ended"),
                Cell.of(endedServers.isEmpty() ? "none" : String.join(", ", endedServers)));
        table.row(Cell.of("faults of the slot stream"), Cell.of(Integer.toString(streamFaults.size())));
        table.row(Cell.of("diagnoses in the history"), Cell.of(text(diagnoses)));
        terminal.block(table.render(terminal.ansi()));
        streamFaults.forEach(fault -> terminal.line(terminal.paint(Style.BAD, "stream: " + fault)));
        falseFailovers.forEach(text -> terminal.line(terminal.paint(Style.BAD, text)));
        terminal.line("false failovers " + falseFailovers.size());
    }

    private static String text(Map<String, Long> counts) {
        return counts.isEmpty()
                ? "none"
                : counts.entrySet().stream()
                        .map(count -> count.getKey() + " " + count.getValue())
                        .collect(Collectors.joining(", "));
    }

    /** Returns the results as one JSON document. */
    @Override
    public String json() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("seconds", seconds);
        json.put("burners", stress.burners());
        stress.cpuLimit().ifPresent(share -> json.put("cpuLimit", share));
        json.put("falseFailovers", falseFailovers);
        json.put("endedServers", endedServers);
        json.put("refused", refused());
        json.put("acknowledged", writes.acknowledged());
        json.put("lost", writes.lost().size() + writes.unreadable().size());
        json.put("p50Millis", latencies.millis(50));
        json.put("p99Millis", latencies.millis(99));
        json.put("worstMillis", latencies.maxMillis());
        json.put("errors", errors);
        json.put("streamFaults", streamFaults);
        json.put("notes", diagnoses);
        json.put("clean", clean());
        return Json.write(json);
    }
}
