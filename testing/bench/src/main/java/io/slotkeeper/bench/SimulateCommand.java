package io.slotkeeper.bench;

import io.slotkeeper.bench.simulate.SimulateBench;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.simulation.cluster.Flaw;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code slotkeeper bench simulate}. */
@Command(
        name = "simulate",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description =
                "Simulate whole clusters in virtual time, one per seed, with faults of every kind, and check the invariants after"
                        + " every step. At the first violation, prints the smallest scenario found that fails in the same way, and"
                        + " exits with 1. With --flaw, exits with 1 if the injected bug is not detected.")
final class SimulateCommand implements Callable<Integer> {
    @Spec
    CommandSpec spec;

    @Option(
            names = "--seeds",
            paramLabel = "N",
            defaultValue = "10000",
            converter = Bounded.Seeds.class,
            description = "Number of seeds. Default: ${DEFAULT-VALUE}.")
    int seeds;

    @Option(
            names = "--from",
            paramLabel = "SEED",
            defaultValue = "0",
            converter = Bounded.Seed.class,
            description = "First seed. Default: ${DEFAULT-VALUE}.")
    int from;

    @Option(
            names = "--threads",
            paramLabel = "N",
            converter = Bounded.Threads.class,
            description = "Number of seeds that run in parallel. Default: the number of CPUs.")
    Integer threads;

    @Option(names = "--seed", paramLabel = "SEED", converter = Bounded.Seed.class, description = "Run only this seed.")
    Integer seed;

    @Option(names = "--trace", fallbackValue = "true", description = "With --seed: print every event of the run.")
    boolean trace;

    @Option(
            names = "--flaw",
            paramLabel = "NAME",
            description = "Inject a deliberate bug, to verify that the checks detect it: one of"
                    + " ${COMPLETION-CANDIDATES}.")
    Flaw flaw;

    @Option(
            names = "--data-faults",
            fallbackValue = "true",
            description =
                    "Add data faults: restarts with outdated data, broken replication links, stalled full syncs and full disks.")
    boolean dataFaults;

    @Option(
            names = "--standalone",
            fallbackValue = "true",
            description = "Simulate groups of servers without cluster mode instead of clusters.")
    boolean standalone;

    @Option(
            names = "--confirmed",
            fallbackValue = "true",
            description =
                    "Simulate write-safety confirmed, and check without exemptions that no confirmed write is lost.")
    boolean confirmed;

    @Mixin
    OutputOption output;

    @Override
    public Integer call() {
        if (trace && seed == null) {
            throw new ParameterException(spec.commandLine(), "--trace needs --seed: name the seed whose run to print.");
        }
        Terminal terminal = Terminal.of(spec);
        SimulateBench bench =
                new SimulateBench(Optional.ofNullable(flaw), dataFaults, standalone, confirmed, terminal::message);
        if (trace) {
            terminal.line(bench.trace(seed));
        }
        SimulateBench.Result result = run(bench);
        if (!trace) {
            printResult(terminal, result);
        }
        return (result.clean() == (flaw == null) ? ExitCode.OK : ExitCode.FAILED).code();
    }

    private SimulateBench.Result run(SimulateBench bench) {
        int workers = threads == null ? Runtime.getRuntime().availableProcessors() : threads;
        try {
            return seed == null ? bench.run(from, seeds, workers) : bench.run(seed, 1, 1);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitCode.INTERRUPTED, "interrupted", e);
        }
    }

    private void printResult(Terminal terminal, SimulateBench.Result result) {
        output.show(terminal, result::json, to -> {
            result.print(to);
            if (flaw != null) {
                to.line(flaw + (result.clean() ? " was not found by " : " was found by ") + result.needed() + " seeds");
            }
        });
    }
}
