package io.slotkeeper.blackbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.slotkeeper.blackbox.differential.Comparison;
import io.slotkeeper.blackbox.differential.Comparison.Result;
import io.slotkeeper.blackbox.differential.Incident;
import io.slotkeeper.blackbox.differential.Incident.Mode;
import io.slotkeeper.blackbox.differential.IncidentRunner;
import io.slotkeeper.blackbox.differential.Incidents;
import io.slotkeeper.blackbox.differential.Measurement;
import io.slotkeeper.blackbox.differential.Measurements;
import io.slotkeeper.blackbox.differential.Report;
import io.slotkeeper.blackbox.differential.Run;
import io.slotkeeper.blackbox.differential.Run.Contender;
import io.slotkeeper.blackbox.lab.Sandbox;
import io.slotkeeper.blackbox.lab.Shell;
import io.slotkeeper.blackbox.plan.Names;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs each incident under Slotkeeper, under Sentinel or Redis Cluster, and without a manager, and compares the runs. */
final class DifferentialSuite {
    static final String USAGE = """
            Usage: testing/blackbox/run differential [OPTION...]

              --launcher PATH     a slotkeeper launcher, or an archive to unpack (the archive in dist/target)
              --server PATHS      Redis or Valkey binaries, separated by commas (redis-server)
              --incident REGEX    only the incidents whose whole name matches
              --mode MODE         group or cluster (both)
              --manager LIST      runs only these of slotkeeper, native and none; native is Sentinel or Redis Cluster
              --parallel N        the number of runs of Slotkeeper at once; four times as many of its rivals (1)
              --results FILE      records finished runs, and skips those that it already has
              --rerun             also repeats the selected runs that the results file has
              --retry-failed      also repeats the selected runs of the comparisons that have failed
              --logs DIRECTORY    where the logs of every run are saved (testing/blackbox/target/differential)
              --list              prints the selected incidents, and runs nothing
              --table             prints the results file as Markdown tables, and runs nothing

            The exit code is 0 if each selected comparison has passed, 1 if not, and 2 if the suite
            could not start. Without slotkeeper in --manager, it is 0 if all selected runs could be measured.
            """;

    private static final Set<String> FLAGS = Set.of("rerun", "retry-failed", "list", "table", "help");
    private static final Set<String> SETTINGS =
            Set.of("launcher", "server", "incident", "mode", "manager", "parallel", "results", "logs");
    /** The rivals start no JVM besides the worker. */
    private static final int RIVALS_PER_LANE = 4;

    private final Options options;
    private final PrintStream out;
    private final Measurements measurements;
    /** The path of each server, by its name and version. */
    private final Map<String, String> servers = new LinkedHashMap<>();

    private DifferentialSuite(Options options, PrintStream out) throws IOException {
        this.options = options;
        this.out = out;
        this.measurements = new Measurements(options.get("results").map(Path::of));
        for (String server : options.get("server").orElse("redis-server").split(",", -1)) {
            servers.put(nameOf(server), server);
        }
    }

    /** Returns whether the suite has passed. */
    static boolean run(List<String> arguments, PrintStream out) throws IOException {
        Options options = Options.parse(arguments, FLAGS, SETTINGS);
        if (options.has("help")) {
            out.print(USAGE);
            return true;
        }
        return new DifferentialSuite(options, out).run();
    }

    private boolean run() throws IOException {
        if (options.has("list")) {
            incidents().forEach(incident -> out.printf("%-31s %s%n", incident.name(), incident.summary()));
            return true;
        }
        if (options.has("table")) {
            out.print(new Report(comparisons()).table());
            return true;
        }
        List<Contender> managers = selected("manager", Contender.values());
        List<Run> runs = cases().stream()
                .flatMap(run -> managers.stream().map(run::under))
                .toList();
        runAll(runs.stream().filter(this::isPending).toList());
        if (!managers.contains(Contender.SLOTKEEPER)) {
            return runs.stream().map(measurements::of).allMatch(Measurement::measured);
        }
        out.println("\n" + new Report(comparisons()).summary());
        return comparisons().stream().map(Comparison::result).allMatch(Result.PASSED::equals);
    }

    private boolean isPending(Run run) {
        return options.has("rerun")
                || !measurements.of(run).measured()
                || (options.has("retry-failed") && measurements.compare(run).result() == Result.FAILED);
    }

    private void runAll(List<Run> pending) throws IOException {
        Optional<String> unavailable = Sandbox.unavailable();
        if (unavailable.isPresent()) {
            throw new IOException(unavailable.get());
        }
        List<Run> own = pending.stream()
                .filter(run -> run.manager() == Contender.SLOTKEEPER)
                .toList();
        List<Run> rivals = pending.stream()
                .filter(run -> run.manager() != Contender.SLOTKEEPER)
                .toList();
        Path launcher = own.isEmpty() ? Path.of("unused") : Launcher.prepare(options);
        out.printf(
                "%d runs of the rivals and %d of Slotkeeper. Logs are saved in %s.%n",
                rivals.size(), own.size(), logs());
        runInLanes(rivals, launcher, RIVALS_PER_LANE * options.parallel());
        runInLanes(own, launcher, options.parallel());
    }

    private void runInLanes(List<Run> runs, Path launcher, int lanes) {
        Queue<Run> queue = new ConcurrentLinkedQueue<>(runs);
        Workers.inParallel(lanes, () -> {
            for (Run run = queue.poll(); run != null; run = queue.poll()) {
                try {
                    Measurement measurement = measure(run, launcher);
                    measurements.add(measurement);
                    out.printf("%3d s  %s: %s%n", measurement.seconds(), run, measurement.summary());
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        });
    }

    private Measurement measure(Run run, Path launcher) throws IOException {
        Process worker = Workers.start(
                IncidentWorker.class,
                List.of(
                        run.incident(),
                        run.mode().name(),
                        run.server(),
                        run.manager().name(),
                        launcher.toString(),
                        servers.get(run.server()),
                        logs().resolve(run.directory()).toString()));
        try (BufferedReader replies = worker.inputReader(UTF_8)) {
            Optional<String> line = Workers.readLine(worker, replies);
            return line.isEmpty()
                    ? Measurement.failed(run, "the worker crashed or hung")
                    : Measurement.parse(line.get());
        } finally {
            worker.destroyForcibly();
        }
    }

    /** The process inside the sandbox of one run. It prints the run's {@link Measurement}. */
    public static final class IncidentWorker {
        private IncidentWorker() {}

        public static void main(String[] arguments) throws IOException {
            Run run = new Run(arguments[0], Mode.valueOf(arguments[1]), arguments[2], Contender.valueOf(arguments[3]));
            Options options = Options.parse(List.of("--server", arguments[5], "--safety", "lease"));
            System.out.println(IncidentRunner.run(run, options.product(Path.of(arguments[4])), Path.of(arguments[6])));
            System.exit(0);
        }
    }

    private List<Comparison> comparisons() {
        return cases().stream().map(measurements::compare).toList();
    }

    /** The run of Slotkeeper for each selected server, incident and mode. */
    private List<Run> cases() {
        List<Run> cases = new ArrayList<>();
        for (String server : servers.keySet()) {
            for (Incident incident : incidents()) {
                selected("mode", Mode.values()).stream()
                        .filter(incident.modes()::contains)
                        .forEach(mode -> cases.add(new Run(incident.name(), mode, server, Contender.SLOTKEEPER)));
            }
        }
        if (cases.isEmpty()) {
            throw new IllegalArgumentException("No incident is selected; see --list");
        }
        return cases;
    }

    private List<Incident> incidents() {
        String pattern = options.get("incident").orElse(".*");
        return Incidents.ALL.stream()
                .filter(incident -> incident.name().matches(pattern))
                .toList();
    }

    private <T extends Enum<T>> List<T> selected(String option, T[] all) {
        List<String> known = Stream.of(all).map(Names::of).toList();
        List<String> given =
                options.get(option).map(list -> List.of(list.split(",", -1))).orElse(known);
        if (!known.containsAll(given)) {
            throw new IllegalArgumentException("--" + option + " takes " + String.join(", ", known));
        }
        return Stream.of(all).filter(it -> given.contains(Names.of(it))).toList();
    }

    private Path logs() {
        return options.get("logs")
                .map(Path::of)
                .orElse(Options.module().resolve("target/differential"))
                .toAbsolutePath();
    }

    private static String nameOf(String server) throws IOException {
        String output = Shell.attempt(new ProcessBuilder(server, "--version")).output();
        Matcher version = Pattern.compile("(\\w+) server v=(\\d+\\.\\d+)").matcher(output);
        if (!version.find()) {
            throw new IOException("The server does not run: " + output);
        }
        return version.group(1) + " " + version.group(2);
    }
}
