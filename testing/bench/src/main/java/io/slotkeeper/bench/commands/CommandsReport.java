package io.slotkeeper.bench.commands;

import io.slotkeeper.admin.Json;
import io.slotkeeper.bench.report.Distribution;
import io.slotkeeper.bench.report.Report;
import io.slotkeeper.commandline.Cell;
import io.slotkeeper.commandline.Table;
import io.slotkeeper.commandline.Terminal;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** The duration of each command in milliseconds, by input. */
public record CommandsReport(Map<String, Map<String, Double>> millis) implements Report {
    @Override
    public String json() {
        return Json.write(Map.of("millis", millis));
    }

    @Override
    public void print(Terminal terminal) {
        terminal.line("duration of commands in milliseconds");
        Table table = new Table(Stream.concat(
                        Stream.of("COMMAND"),
                        millis.keySet().stream().map(input -> input.toUpperCase(Locale.ROOT) + ">"))
                .toArray(String[]::new));
        for (String command : millis.values().iterator().next().keySet()) {
            table.row(Stream.concat(
                            Stream.of(command),
                            millis.values().stream().map(input -> Distribution.text(input.get(command))))
                    .map(Cell::of)
                    .toArray(Cell[]::new));
        }
        terminal.block(table.render(terminal.ansi()));
    }

    /** A command that fails ends the benchmark. */
    @Override
    public boolean clean() {
        return true;
    }
}
