package io.slotkeeper.bench.stream;

import io.slotkeeper.admin.Json;
import io.slotkeeper.bench.report.Distribution;
import io.slotkeeper.bench.report.Report;
import io.slotkeeper.commandline.Cell;
import io.slotkeeper.commandline.Style;
import io.slotkeeper.commandline.Table;
import io.slotkeeper.commandline.Terminal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * The results of the stream benchmark.
 *
 * @param subscribers the number of WebSocket clients
 * @param changes the delivery times of each change
 * @param faultCount the number of gaps, duplicates and closed connections
 * @param faults the first few faults
 */
public record StreamReport(int subscribers, List<DeliveryTimes> changes, int faultCount, List<String> faults)
        implements Report {
    /** Copies the lists. */
    public StreamReport {
        changes = List.copyOf(changes);
        faults = List.copyOf(faults);
    }

    /** Returns whether every subscriber received every change once and in order. */
    @Override
    public boolean clean() {
        return faultCount == 0;
    }

    /** Prints the table. */
    @Override
    public void print(Terminal terminal) {
        terminal.line("from the record of a change to its arrival at " + subscribers + " subscribers, milliseconds");
        Table table = new Table("SUBSCRIBER", "CHANGES>", "MIN>", "P50>", "P99>", "MAX>");
        row(table, "first", DeliveryTimes::first);
        row(table, "middle", DeliveryTimes::median);
        row(table, "last", DeliveryTimes::last);
        terminal.block(table.render(terminal.ansi()));
        if (!clean()) {
            terminal.line(terminal.paint(Style.BAD, faultCount + " FAULTS: " + String.join(" ", faults)));
        }
    }

    /** Returns the results as one JSON document. */
    @Override
    public String json() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("subscribers", subscribers);
        json.put("first", of(DeliveryTimes::first).json());
        json.put("middle", of(DeliveryTimes::median).json());
        json.put("last", of(DeliveryTimes::last).json());
        json.put("faults", faultCount);
        json.put("clean", clean());
        return Json.write(json);
    }

    private void row(Table table, String name, ToLongFunction<DeliveryTimes> metric) {
        Distribution times = of(metric);
        table.row(
                Cell.of(name),
                Cell.of(times.count()),
                Cell.of(Distribution.text(times.min())),
                Cell.of(Distribution.text(times.p50())),
                Cell.of(Distribution.text(times.p99())),
                Cell.of(Distribution.text(times.max())));
    }

    private Distribution of(ToLongFunction<DeliveryTimes> metric) {
        return Distribution.ofNanos(changes.stream().map(metric::applyAsLong).toList());
    }
}
