package io.slotkeeper.bench.fleet;

import io.slotkeeper.admin.Json;
import io.slotkeeper.bench.report.Distribution;
import io.slotkeeper.bench.report.Report;
import io.slotkeeper.commandline.Cell;
import io.slotkeeper.commandline.Table;
import io.slotkeeper.commandline.Terminal;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The results of {@link FleetBench}. The component names are JSON fields. */
public record FleetReport(int groups, int busyGroups, List<Row> systems) implements Report {
    /**
     * One system.
     *
     * @param watcherMib the resident memory of the largest host agent or Sentinel
     * @param mibPerServer what each server after the first six adds to that memory; null for Sentinel
     * @param coordinatorMib the resident memory of the largest coordinator; null for Sentinel
     * @param cpuPercent the CPU use of all its processes at rest, without the servers, in percent of one core
     */
    record Row(
            String name,
            double watcherMib,
            Double mibPerServer,
            Double coordinatorMib,
            double cpuPercent,
            HostLoss hostLoss) {}

    /**
     * The loss of a host. The times run from the cut to a group's first write.
     *
     * @param unrecovered the groups that accepted no write in time, which the times do not include
     */
    record HostLoss(
            int primaries,
            int unrecovered,
            double medianMillis,
            double lastMillis,
            int errorsElsewhere,
            double slowestElsewhereMillis) {}

    @Override
    public void print(Terminal terminal) {
        terminal.line(groups + " groups of two on three hosts, of which " + busyGroups + " are busy");
        Table table = new Table(Stream.concat(Stream.of(""), systems.stream().map(row -> row.name + ">"))
                .toArray(String[]::new));
        add(table, "memory of a host's agent or Sentinel, MiB", Row::watcherMib);
        add(table, "memory per further server, MiB", Row::mibPerServer);
        add(table, "memory of a coordinator, MiB", Row::coordinatorMib);
        add(table, "CPU of all at rest, % of a core", Row::cpuPercent);
        add(table, "primaries on the lost host", row -> row.hostLoss.primaries);
        add(table, "of those, not replaced", row -> row.hostLoss.unrecovered);
        add(table, "first write of the median group, ms", row -> row.hostLoss.medianMillis);
        add(table, "first write of the last group, ms", row -> row.hostLoss.lastMillis);
        add(table, "errors in the other groups", row -> row.hostLoss.errorsElsewhere);
        add(table, "slowest write in the other groups, ms", row -> row.hostLoss.slowestElsewhereMillis);
        terminal.block(table.render(terminal.ansi()));
    }

    private void add(Table table, String label, Function<Row, Number> value) {
        Stream<String> values = systems.stream().map(value).map(number -> switch (number) {
            case null -> "-";
            case Double fraction -> Distribution.text(fraction);
            default -> number.toString();
        });
        table.row(Stream.concat(Stream.of(label), values).map(Cell::of).toArray(Cell[]::new));
    }

    @Override
    public String json() {
        return Json.write(this);
    }

    @Override
    public boolean clean() {
        HostLoss own = systems.getFirst().hostLoss;
        return own.unrecovered == 0 && own.errorsElsewhere == 0;
    }
}
