package io.slotkeeper.bench.simulate;

import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.Cell;
import io.slotkeeper.commandline.Table;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.simulation.cluster.Flaw;
import io.slotkeeper.simulation.loss.Exemption;
import io.slotkeeper.simulation.scenario.Simulator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** Runs a range of seeds, and stops at the first seed that violates an invariant. */
public final class SimulateBench {
    private final Simulator simulator;
    private final String flags;
    private final Consumer<String> progress;

    /**
     * The results of a range of seeds.
     *
     * @param run the number of seeds that were run
     * @param violating the lowest seed that violated an invariant
     * @param flags the flags that select the same scenarios, each followed by a space
     * @param explanation the smallest scenario that fails in the same way, and its trace; empty if there was no
     *     violation
     */
    public record Result(
            long from,
            long run,
            double seconds,
            Totals totals,
            OptionalLong violating,
            String explanation,
            String flags) {
        /** Returns whether no invariant was violated. */
        public boolean clean() {
            return violating.isEmpty();
        }

        /** Returns the number of seeds that it took to find the violation; all seeds if there was none. */
        public long needed() {
            return violating.isPresent() ? violating.getAsLong() - from + 1 : run;
        }

        /** Prints the tables and the explanation. */
        public void print(Terminal terminal) {
            Table table =
                    new Table("SEEDS>", "FROM>", "PER SECOND>", "VIRTUAL HOURS>", "PROMOTIONS>", "WRITES>", "LOST>");
            table.row(
                    Cell.of(run),
                    Cell.of(from),
                    Cell.of(Math.round(run / seconds)),
                    Cell.of(Math.round(totals.millis() / 3_600_000.0)),
                    Cell.of(totals.promotions()),
                    Cell.of(totals.acknowledged()),
                    Cell.of(totals.lost()));
            terminal.block(table.render(terminal.ansi()));
            terminal.line("LOST counts acknowledged writes that were missing at the end of their run.");
            terminal.block(exemptionTable().render(terminal.ansi()));
            if (!totals.waits().isEmpty()) {
                Table waits = new Table("WAITED FOR --force", "SHARDS>", "MEANING");
                totals.waits()
                        .forEach((cause, count) ->
                                waits.row(Cell.of(cause.name()), Cell.of(count), Cell.of(cause.description())));
                terminal.block(waits.render(terminal.ansi()));
            }
            if (violating.isPresent()) {
                terminal.line(explanation);
                terminal.line("again: slotkeeper bench simulate " + flags + "--seed " + violating.getAsLong());
            } else {
                terminal.line("no invariant was violated");
            }
        }

        private Table exemptionTable() {
            Table table = new Table("EXEMPTION", "SEEDS>", "MEANING");
            for (Exemption exemption : Exemption.values()) {
                table.row(
                        Cell.of(exemption.name()),
                        Cell.of(totals.exemptions().count(exemption)),
                        Cell.of(exemption.description()));
            }
            return table;
        }

        /** Returns the results as one JSON document. */
        public String json() {
            Map<String, Object> json = new LinkedHashMap<>();
            json.put("from", from);
            json.put("seeds", run);
            json.put("seconds", seconds);
            json.put("virtualMillis", totals.millis());
            json.put("promotions", totals.promotions());
            json.put("acknowledged", totals.acknowledged());
            json.put("lost", totals.lost());
            Map<String, Long> exemptions = new LinkedHashMap<>();
            for (Exemption exemption : Exemption.values()) {
                exemptions.put(exemption.name(), totals.exemptions().count(exemption));
            }
            json.put("exemptions", exemptions);
            Map<String, Long> waits = new LinkedHashMap<>();
            totals.waits().forEach((cause, count) -> waits.put(cause.name(), count));
            json.put("waits", waits);
            violating.ifPresent(seed -> json.put("violatingSeed", seed));
            json.put("explanation", explanation);
            return Json.write(json);
        }
    }

    /**
     * Creates the benchmark without running anything.
     *
     * @param flaw a deliberate bug to inject
     * @param dataFaults whether to add data faults
     * @param standalone whether to simulate groups without cluster mode
     * @param confirmed whether to simulate {@code write-safety confirmed}
     * @param progress receives progress messages
     */
    public SimulateBench(
            Optional<Flaw> flaw, boolean dataFaults, boolean standalone, boolean confirmed, Consumer<String> progress) {
        this.flags = (confirmed ? "--confirmed " : "")
                + (standalone ? "--standalone " : "")
                + (dataFaults ? "--data-faults " : "");
        this.simulator = new Simulator(
                flaw.map(EnumSet::of).orElse(EnumSet.noneOf(Flaw.class)), dataFaults, standalone, confirmed);
        this.progress = progress;
    }

    /**
     * Runs the seeds.
     *
     * @throws InterruptedException if the thread is interrupted; the workers stop then
     */
    public Result run(long from, long count, int threads) throws InterruptedException {
        long start = System.nanoTime();
        SeedWorkers workers = new SeedWorkers(simulator, from, count);
        workers.run(threads, progress);
        double seconds = (System.nanoTime() - start) / 1e9;
        OptionalLong violating = workers.violating();
        String explanation = violating.isPresent() ? simulator.explain(violating.getAsLong()) : "";
        return new Result(from, workers.totals().seeds(), seconds, workers.totals(), violating, explanation, flags);
    }

    /** Returns the trace of one seed's run. */
    public String trace(long seed) {
        return simulator.trace(seed);
    }
}
