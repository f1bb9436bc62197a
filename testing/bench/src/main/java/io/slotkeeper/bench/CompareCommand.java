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
                "Compare the simulator's nodes with real servers. Both run random schedules of writes, saves, kills, restarts,"
                        + " promotions and broken links, and must be in the same state after each step. At the first reproducible"
                        + " difference, prints the shortest schedule found that shows it, and exits with 1.")
final class CompareCommand implements Callable<Integer> {
    private static final int PROGRESS_EVERY = 50;

    @Spec
    CommandSpec spec;

    @Option(
            names = "--seeds",
            paramLabel = "N",
            defaultValue = "100",
            converter = Bounded.Seeds.class,
            description = "Number of schedules. Default: ${DEFAULT-VALUE}.")
    int seeds;

    @Option(
            names = "--from",
            paramLabel = "SEED",
            defaultValue = "0",
            converter = Bounded.Seed.class,
            description = "Seed of the first schedule. Default: ${DEFAULT-VALUE}.")
    int from;

    @Option(
            names = "--clusters",
            paramLabel = "N",
            defaultValue = "4",
            converter = Bounded.Threads.class,
            description = "Number of clusters that run in parallel. Default: ${DEFAULT-VALUE}.")
    int clusters;

    @Option(names = "--standalone", fallbackValue = "true", description = "Compare servers without cluster mode.")
    boolean standalone;

    @Mixin
    RedisServerOption redis;

    @Override
    public Integer call() {
        Terminal terminal = Terminal.of(spec);
        RedisBinary binary = redis.binary();
        Comparisons comparisons = new Comparisons(binary, standalone);
        Optional<Comparison.Difference> difference = run(terminal, comparisons);
        List<Comparison.Difference> races = comparisons.races();
        races.forEach(race -> terminal.line("race (the servers matched the simulator in another run): " + race));
        terminal.line(difference
                .map(Object::toString)
                .orElse("the simulator matched " + (binary.isValkey() ? "Valkey " : "Redis ") + binary.version()
                        + " in " + seeds + " schedules"
                        + (races.isEmpty() ? "" : "; " + races.size() + " of them did not match in every run")));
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
