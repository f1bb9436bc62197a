package io.slotkeeper.bench;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.simulation.comparison.Comparison;
import io.slotkeeper.simulation.comparison.Comparisons;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code slotkeeper bench compare}. */
@Command(
        name = "compare",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description =
                "Holds the nodes of the simulator against real servers: random schedules of writes, dumps, kills, restarts,"
                        + " promotions and broken links, after each step of which both must be in the same state. Stops at the"
                        + " first difference that is there every time, prints the shortest schedule that was found to show one, and ends with exit code 1.")
final class CompareCommand implements Callable<Integer> {
    private static final int PROGRESS_EVERY = 50;

    @Spec
    CommandSpec spec;

    @Option(
            names = "--seeds",
            paramLabel = "N",
            defaultValue = "100",
            converter = Bounded.Seeds.class,
            description = "How many schedules. Default: ${DEFAULT-VALUE}.")
    int seeds;

    @Option(
            names = "--from",
            paramLabel = "SEED",
            defaultValue = "0",
            converter = Bounded.Seed.class,
            description = "The seed of the first. Default: ${DEFAULT-VALUE}.")
    int from;

    @Option(
            names = "--clusters",
            paramLabel = "N",
            defaultValue = "4",
            converter = Bounded.Threads.class,
            description = "How many run at once. Default: ${DEFAULT-VALUE}.")
    int clusters;

    @Mixin
    RedisServerOption redis;

    @Override
    public Integer call() {
        Terminal terminal = Terminal.of(spec);
        RedisBinary binary = redis.binary();
        Comparisons comparisons = new Comparisons(binary);
        Optional<Comparison.Difference> difference = run(terminal, comparisons);
        List<Comparison.Difference> races = comparisons.races();
        races.forEach(
                race -> terminal.line("a race, which the servers ended as the simulator does in another run: " + race));
        terminal.line(difference
                .map(Object::toString)
                .orElse("the simulator's nodes did what " + (binary.isValkey() ? "Valkey " : "Redis ")
                        + binary.version() + " did in " + seeds + " schedules"
                        + (races.isEmpty() ? "" : "; in " + races.size() + " of them not every time")));
        return (difference.isEmpty() ? ExitCode.OK : ExitCode.FAILED).code();
    }

    private Optional<Comparison.Difference> run(Terminal terminal, Comparisons comparisons) {
        try {
            return comparisons.run(from, seeds, clusters, done -> {
                if (done % PROGRESS_EVERY == 0) {
                    terminal.message(done + " of " + seeds + " schedules");
                }
            });
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitCode.INTERRUPTED, "interrupted", e);
        }
    }
}
