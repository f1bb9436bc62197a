package io.slotkeeper.bench.soak;

import io.slotkeeper.admin.Json;
import io.slotkeeper.bench.report.Distribution;
import io.slotkeeper.bench.report.Report;
import io.slotkeeper.cli.output.Cell;
import io.slotkeeper.cli.output.Table;
import io.slotkeeper.commandline.Style;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.testkit.HistoryChecker;
import io.slotkeeper.testkit.Percentiles;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What happened while the machine was busy.
 *
 * @param seconds how long it lasted
 * @param strain what the machine was put under
 * @param falseFailovers elections, one sentence each: no node had failed
 * @param endedServers nodes whose process is another one than at the beginning
 * @param leases how leases were prolonged and shortened, one sentence each
 * @param notes diagnoses and decisions not to act, by code
 * @param streamFaults gaps of versions and other faults of the slot stream
 * @param errors failed attempts of the writers, by kind
 * @param latencies of writes, from the first attempt to the OK
 * @param writes what became of the acknowledged ones
 */
public record SoakOutcome(
        long seconds,
        Strain strain,
        List<String> falseFailovers,
        List<String> endedServers,
        List<String> leases,
        Map<String, Long> notes,
        List<String> streamFaults,
        Map<String, Long> errors,
        Percentiles latencies,
        HistoryChecker.Report writes)
        implements Report {
    private static final String FENCED = "NOREPLICAS";

    /** Copies. */
    public SoakOutcome {
        falseFailovers = List.copyOf(falseFailovers);
        endedServers = List.copyOf(endedServers);
        leases = List.copyOf(leases);
        notes = new TreeMap<>(notes);
        streamFaults = List.copyOf(streamFaults);
        errors = new TreeMap<>(errors);
    }

    /** Nothing was failed over, no server ended, no write was refused, no version was missed, nothing is lost. */
    @Override
    public boolean clean() {
        return falseFailovers.isEmpty()
                && endedServers.isEmpty()
                && refused() == 0
                && streamFaults.isEmpty()
                && writes.clean();
    }

    /** Writes that a fenced primary refused. */
    private long refused() {
        return errors.getOrDefault(FENCED, 0L);
    }

    /** A table; what is wrong in sentences; the count of false failovers last. */
    @Override
    public void print(Terminal terminal) {
        Table table = new Table("WHAT", "FIGURE");
        table.row(
                Cell.of("busy for"),
                Cell.of(seconds + " s, beside " + strain.burners() + " processes that take all they get"));
        strain.cpuLimit()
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
        table.row(Cell.of("diagnoses in the history"), Cell.of(text(notes)));
        terminal.block(table.render(terminal.ansi()));
        leases.forEach(terminal::line);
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

    /** One JSON document. */
    @Override
    public String json() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("seconds", seconds);
        json.put("burners", strain.burners());
        strain.cpuLimit().ifPresent(share -> json.put("cpuLimit", share));
        json.put("falseFailovers", falseFailovers);
        json.put("endedServers", endedServers);
        json.put("refused", refused());
        json.put("leases", leases);
        json.put("acknowledged", writes.acknowledged());
        json.put("lost", writes.lost().size() + writes.unreadable().size());
        json.put("p50Millis", latencies.millis(50));
        json.put("p99Millis", latencies.millis(99));
        json.put("worstMillis", latencies.maxMillis());
        json.put("errors", errors);
        json.put("streamFaults", streamFaults);
        json.put("notes", notes);
        json.put("clean", clean());
        return Json.write(json);
    }
}
