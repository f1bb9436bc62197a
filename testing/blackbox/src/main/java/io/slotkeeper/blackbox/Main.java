package io.slotkeeper.blackbox;

import io.slotkeeper.blackbox.lab.Sandbox;
import io.slotkeeper.blackbox.lab.Shell;
import io.slotkeeper.blackbox.plan.Round;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/** The black-box fault suite. docs/design/tests.md describes it, and {@link Options#USAGE} its command line. */
public final class Main {
    private Main() {}

    public static void main(String[] arguments) {
        try {
            List<String> words = List.of(arguments);
            boolean passed = switch (words.isEmpty() ? "" : words.getFirst()) {
                case "differential" -> DifferentialSuite.run(words.subList(1, words.size()), System.out);
                case "fleet" -> FleetSuite.run(words.subList(1, words.size()), System.out);
                default -> run(Options.parse(words), System.out);
            };
            System.exit(passed ? 0 : 1);
        } catch (IllegalArgumentException | IOException e) {
            System.err.println(e.getMessage());
            System.exit(2);
        }
    }

    /** Returns whether all selected rounds have passed. */
    static boolean run(Options given, PrintStream out) throws IOException {
        Results results = new Results(given.get("results").map(Path::of));
        Options options = given.has("seed")
                ? given
                : given.with(
                        "seed",
                        results.seed()
                                .orElseGet(() -> ThreadLocalRandom.current().nextLong(1_000_000_000)));
        if (options.has("help")) {
            out.print(Options.USAGE);
            return true;
        }
        if (options.rounds().isEmpty()) {
            throw new IllegalArgumentException("No round is selected with seed " + options.seed());
        }
        if (options.has("list")) {
            options.rounds().forEach(round -> out.printf("%4d %s%n", round.number(), round));
            return true;
        }
        List<Round> pending = results.pending(options);
        out.printf(
                "Seed %d: %d of %d rounds to run. Failed rounds are saved in %s.%n",
                options.seed(), pending.size(), options.rounds().size(), options.logs());
        Lane lane = new Lane(options, prepare(options), new Schedule(pending), results, out);
        Workers.inParallel(options.parallel(), lane::run);
        out.println("\n" + results.summary(options));
        return results.finished(options).stream().allMatch(RoundResult::passed);
    }

    private static Path prepare(Options options) throws IOException {
        Optional<String> unavailable = Sandbox.unavailable();
        if (unavailable.isPresent()) {
            throw new IOException(unavailable.get());
        }
        Path launcher = Launcher.prepare(options);
        Shell.Result server =
                Shell.attempt(new ProcessBuilder(options.product(launcher).server(), "--version"));
        if (server.code() != 0) {
            throw new IOException("The server does not run: " + server.output());
        }
        return launcher;
    }
}
