package io.slotkeeper.bench.clients;

import io.slotkeeper.admin.Json;
import io.slotkeeper.bench.report.Distribution;
import io.slotkeeper.bench.report.Report;
import io.slotkeeper.commandline.Cell;
import io.slotkeeper.commandline.Table;
import io.slotkeeper.commandline.Terminal;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The results of one run of the client benchmark. Not thread-safe. */
public final class ClientsReport implements Report {
    static final String ADAPTER = " + adapter";

    private final Map<String, Map<ClientFault, ClientStats>> clients = new LinkedHashMap<>();
    private final Map<ClientFault, List<Long>> failovers = new EnumMap<>(ClientFault.class);

    ClientStats stats(String client, ClientFault fault) {
        return clients.computeIfAbsent(client, name -> new EnumMap<>(ClientFault.class))
                .computeIfAbsent(fault, kind -> new ClientStats());
    }

    void addFailover(ClientFault fault, Optional<Long> nanos) {
        List<Long> all = failovers.computeIfAbsent(fault, kind -> new ArrayList<>());
        nanos.ifPresent(all::add);
    }

    /** Returns the results of the last round, as a progress message. */
    String lastRound(ClientFault fault) {
        return clients.entrySet().stream()
                .map(client -> {
                    ClientStats stats = client.getValue().get(fault);
                    return client.getKey() + " "
                            + millis(stats.writeGaps().get(stats.writeGaps().size() - 1)) + "/"
                            + millis(stats.readGaps().get(stats.readGaps().size() - 1));
                })
                .collect(Collectors.joining(", "));
    }

    private static String millis(long nanos) {
        return Distribution.text(nanos / 1e6);
    }

    /** Returns whether all applications with an adapter ran without errors. */
    @Override
    public boolean clean() {
        return clients.entrySet().stream()
                .filter(client -> client.getKey().endsWith(ADAPTER))
                .flatMap(client -> client.getValue().values().stream())
                .allMatch(stats -> stats.errors() == 0);
    }

    /** Prints the results as tables. */
    @Override
    public void print(Terminal terminal) {
        terminal.line(
                "Longest time without an answer to a thread, in milliseconds: p50 and maximum of the rounds; errors.");
        table(terminal, "WRITES", ClientStats::writeGaps);
        table(terminal, "READS", ClientStats::readGaps);
    }

    private void table(Terminal terminal, String title, Function<ClientStats, List<Long>> gaps) {
        List<String> head = new ArrayList<>(List.of(title));
        failovers.keySet().forEach(fault -> head.add(fault.name() + ">"));
        Table table = new Table(head.toArray(String[]::new));
        clients.forEach((name, stats) -> {
            List<Cell> row = new ArrayList<>(List.of(Cell.of(name)));
            failovers.keySet().forEach(fault -> {
                ClientStats each = stats.get(fault);
                row.add(Cell.of(
                        text(gaps.apply(each)) + (each.errors() == 0 ? "" : " (" + each.errors() + " errors)")));
            });
            table.row(row.toArray(Cell[]::new));
        });
        List<Cell> itself = new ArrayList<>(List.of(Cell.of("the failover itself")));
        failovers.values().forEach(nanos -> itself.add(Cell.of(nanos.isEmpty() ? "-" : text(nanos))));
        table.row(itself.toArray(Cell[]::new));
        terminal.block(table.render(terminal.ansi()));
    }

    private static String text(List<Long> nanos) {
        Distribution distribution = Distribution.ofNanos(nanos);
        return Distribution.text(distribution.p50()) + " " + Distribution.text(distribution.max());
    }

    /** Returns the results as one JSON document. */
    @Override
    public String json() {
        List<Map<String, Object>> variants = new ArrayList<>();
        clients.forEach((name, faults) -> faults.forEach((fault, stats) -> {
            Map<String, Object> json = new LinkedHashMap<>();
            json.put("name", name);
            json.put("fault", fault.label());
            json.put("writes", Distribution.ofNanos(stats.writeGaps()).json());
            json.put("reads", Distribution.ofNanos(stats.readGaps()).json());
            json.put("errors", stats.errors());
            variants.add(json);
        }));
        Map<String, Object> itself = new LinkedHashMap<>();
        failovers.forEach((fault, nanos) -> {
            if (!nanos.isEmpty()) {
                itself.put(fault.label(), Distribution.ofNanos(nanos).json());
            }
        });
        return Json.write(Map.of("variants", variants, "failover", itself, "clean", clean()));
    }
}
