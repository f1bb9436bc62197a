package io.slotkeeper.bench.footprint;

import io.slotkeeper.admin.Json;
import io.slotkeeper.bench.BenchSession;
import io.slotkeeper.bench.cluster.BenchSetup;
import io.slotkeeper.bench.cluster.Polls;
import io.slotkeeper.bench.cluster.ProcessesContender;
import io.slotkeeper.bench.report.Distribution;
import io.slotkeeper.bench.report.Report;
import io.slotkeeper.commandline.Cell;
import io.slotkeeper.commandline.Table;
import io.slotkeeper.commandline.Terminal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Measures the memory and CPU use of idle agents and an idle coordinator, each in its own process.
 *
 * @param idleTime the idle time before the measurement, because a new JVM is still loading and compiling classes
 * @param window the duration of the measurement
 */
public record FootprintBench(BenchSetup layout, Duration idleTime, Duration window, Consumer<String> progress) {

    private static final double KIB_PER_MIB = 1024;

    /**
     * The measurements of one process. The component names are JSON fields.
     *
     * @param name for example {@code coordinator} or {@code agent a1}
     * @param rssMib the resident memory at the end
     * @param privateMib the resident memory that no other process shares
     * @param cpuPercent the CPU use during the measurement, in percent of one core
     */
    record Row(String name, double rssMib, double privateMib, double cpuPercent) {}

    /** The measurements of all processes. */
    private record Result(List<Row> rows) implements Report {
        @Override
        public void print(Terminal terminal) {
            terminal.line("idle processes: resident memory, what no other process shares of it, share of one core");
            Table table = new Table("PROCESS", "RSS MIB>", "PRIVATE MIB>", "SHARED MIB>", "CPU %>");
            rows.forEach(row -> table.row(
                    Cell.of(row.name()),
                    Cell.of(Distribution.text(row.rssMib())),
                    Cell.of(Distribution.text(row.privateMib())),
                    Cell.of(Distribution.text(row.rssMib() - row.privateMib())),
                    Cell.of(Distribution.text(row.cpuPercent()))));
            terminal.block(table.render(terminal.ansi()));
        }

        @Override
        public String json() {
            return Json.write(Map.of("processes", rows));
        }

        @Override
        public boolean clean() {
            return true;
        }
    }

    /** Starts a cluster, waits, and samples the processes at the start and the end of the measurement. */
    public Report run(BenchSession session) {
        progress.accept("starting a coordinator and " + layout.nodes() + " agents, one process each");
        return session.with(() -> ProcessesContender.start(layout), this::measure);
    }

    private Report measure(ProcessesContender cluster) {
        Map<String, Long> pids = new LinkedHashMap<>();
        pids.put("coordinator", cluster.coordinator());
        for (int i = 0; i < cluster.agents().size(); i++) {
            pids.put("agent a" + (i + 1), cluster.agents().get(i));
        }
        progress.accept("idle for " + idleTime.toSeconds() + " s");
        Polls.pause(idleTime);
        Map<String, ProcessUsage> before = new LinkedHashMap<>();
        pids.forEach((name, pid) -> before.put(name, ProcessUsage.of(pid)));
        progress.accept("measuring for " + window.toSeconds() + " s");
        long from = System.nanoTime();
        Polls.pause(window);
        Duration between = Duration.ofNanos(System.nanoTime() - from);
        List<Row> rows = new ArrayList<>();
        pids.forEach((name, pid) -> {
            ProcessUsage now = ProcessUsage.of(pid);
            rows.add(new Row(
                    name,
                    now.rssKib() / KIB_PER_MIB,
                    now.privateKib() / KIB_PER_MIB,
                    now.percentOfCoreSince(before.get(name), between)));
        });
        return new Result(rows);
    }
}
