package io.slotkeeper.blackbox;

import io.slotkeeper.blackbox.lab.Product;
import io.slotkeeper.blackbox.plan.Generator;
import io.slotkeeper.blackbox.plan.Round;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The command line. */
record Options(Map<String, String> values) {
    static final String USAGE = """
            Usage: testing/blackbox/run [OPTION...]
                   testing/blackbox/run differential|fleet --help

              --launcher PATH     a slotkeeper launcher, or an archive to unpack (the archive in dist/target)
              --server PATH       the Redis or Valkey binary (redis-server)
              --safety MODE       confirmed or lease (confirmed)
              --tls on|off        TLS to the servers, which makes the shortest lease 1 s (on)
              --mode MODE         group or cluster (they alternate)
              --agent-pids WHICH  own or shared: the agents' PID namespace (own in a third of the rounds)
              --seed N            picks faults, delays and layouts (that of the results file, or a random one)
              --rounds LIST       such as 7,20-29; 1-324 are the pairs, and all later ones storms (1-344)
              --filter REGEX      only the rounds whose description contains a match
              --parallel N        the number of installations that run at once (1)
              --results FILE      records finished rounds, and skips those that it already has
              --retry-failed      also runs the rounds that the results file has as failed
              --logs DIRECTORY    where failed rounds are saved (testing/blackbox/target/failures)
              --keep-logs         saves the rounds that pass too
              --list              prints the selected rounds, and runs nothing

            The exit code is 0 if all selected rounds have passed, 1 if not, and 2 if the suite could not start.
            """;

    private static final Set<String> FLAGS = Set.of("retry-failed", "keep-logs", "list", "help");
    private static final Set<String> SETTINGS = Set.of(
            "launcher",
            "server",
            "safety",
            "tls",
            "mode",
            "agent-pids",
            "seed",
            "rounds",
            "filter",
            "parallel",
            "results",
            "logs");
    /** The settings that decide what a round does. */
    private static final List<String> REPLAYED =
            List.of("launcher", "server", "safety", "tls", "mode", "agent-pids", "seed");

    static Options parse(List<String> arguments) {
        return parse(arguments, FLAGS, SETTINGS);
    }

    static Options parse(List<String> arguments, Set<String> flags, Set<String> settings) {
        Map<String, String> values = new TreeMap<>();
        for (Iterator<String> words = arguments.iterator(); words.hasNext(); ) {
            String word = words.next();
            String name = word.startsWith("--") ? word.substring(2) : "";
            if (flags.contains(name)) {
                values.put(name, "");
            } else if (settings.contains(name) && words.hasNext()) {
                values.put(name, words.next());
            } else {
                throw new IllegalArgumentException(word + " is no option, or lacks its value; see --help");
            }
        }
        return new Options(values);
    }

    /** The directory {@code testing/blackbox}. */
    static Path module() {
        return Path.of(System.getProperty("slotkeeper.blackbox.module", "")).toAbsolutePath();
    }

    Options with(String name, Object value) {
        Map<String, String> changed = new TreeMap<>(values);
        changed.put(name, value.toString());
        return new Options(changed);
    }

    Optional<String> get(String name) {
        return Optional.ofNullable(values.get(name));
    }

    boolean has(String name) {
        return values.containsKey(name);
    }

    long seed() {
        return Long.parseLong(values.get("seed"));
    }

    int parallel() {
        int parallel = Integer.parseInt(get("parallel").orElse("1"));
        if (parallel < 1) {
            throw new IllegalArgumentException("--parallel must be at least 1");
        }
        return parallel;
    }

    Path logs() {
        return get("logs")
                .map(Path::of)
                .orElse(module().resolve("target/failures"))
                .toAbsolutePath();
    }

    Product product(Path launcher) {
        return new Product(
                launcher,
                module().resolve("target/product/cache"),
                get("server").orElse("redis-server"),
                choice("safety", "confirmed", "lease").orElse(true),
                choice("tls", "on", "off").orElse(true));
    }

    Generator generator() {
        return new Generator(seed(), choice("mode", "cluster", "group"), choice("agent-pids", "own", "shared"));
    }

    List<Round> rounds() {
        Pattern filter = Pattern.compile(get("filter").orElse(""));
        return Stream.of(get("rounds").orElse("1-" + (Generator.PAIRS + 20)).split(",", -1))
                .flatMap(Options::range)
                .distinct()
                .map(generator()::round)
                .filter(round -> filter.matcher(round.toString()).find())
                .toList();
    }

    /** The command that runs this round alone. */
    String replay(int round) {
        return "testing/blackbox/run"
                + REPLAYED.stream()
                        .filter(this::has)
                        .map(name -> " --" + name + " " + values.get(name))
                        .collect(Collectors.joining())
                + " --rounds " + round;
    }

    List<String> arguments() {
        return values.entrySet().stream()
                .flatMap(it -> FLAGS.contains(it.getKey())
                        ? Stream.of("--" + it.getKey())
                        : Stream.of("--" + it.getKey(), it.getValue()))
                .toList();
    }

    private static Stream<Integer> range(String text) {
        Matcher range = Pattern.compile("([1-9]\\d*)(?:-([1-9]\\d*))?").matcher(text);
        if (!range.matches()) {
            throw new IllegalArgumentException("--rounds takes numbers from 1 and ranges, not '" + text + "'");
        }
        String last = Objects.requireNonNullElse(range.group(2), range.group(1));
        return IntStream.rangeClosed(Integer.parseInt(range.group(1)), Integer.parseInt(last))
                .boxed();
    }

    private Optional<Boolean> choice(String name, String yes, String no) {
        if (has(name) && !Set.of(yes, no).contains(values.get(name))) {
            throw new IllegalArgumentException("--" + name + " is " + yes + " or " + no);
        }
        return get(name).map(yes::equals);
    }
}
