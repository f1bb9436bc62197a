package io.slotkeeper.blackbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.slotkeeper.blackbox.lab.Lab;
import io.slotkeeper.blackbox.lab.Sandbox;
import io.slotkeeper.blackbox.lab.Shell;
import io.slotkeeper.blackbox.round.FleetScript;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Runs {@link FleetScript} in a sandbox, of which this class is also the process. */
public final class FleetSuite {
    private static final String USAGE = """
            Usage: testing/blackbox/run fleet [--launcher PATH] [--server PATH]

            Kills a host agent, and loses, promotes and rejoins a site. The logs are saved in testing/blackbox/target/fleet.
            """;

    private FleetSuite() {}

    /** Returns whether the script has passed. */
    static boolean run(List<String> arguments, PrintStream out) throws IOException {
        Options options = Options.parse(arguments, Set.of("help"), Set.of("launcher", "server"));
        if (options.has("help")) {
            out.print(USAGE);
            return true;
        }
        Optional<String> unavailable = Sandbox.unavailable();
        if (unavailable.isPresent()) {
            throw new IOException(unavailable.get());
        }
        Process worker = Workers.start(
                FleetSuite.class,
                List.of(
                        Launcher.prepare(options).toString(),
                        options.get("server").orElse("redis-server")));
        try (BufferedReader lines = worker.inputReader(UTF_8)) {
            for (Optional<String> line = Workers.readLine(worker, lines);
                    line.isPresent();
                    line = Workers.readLine(worker, lines)) {
                out.println(line.get());
            }
        }
        return worker.onExit().join().exitValue() == 0;
    }

    /** Takes the launcher and the server. */
    public static void main(String[] arguments) throws IOException {
        Options options = Options.parse(List.of("--server", arguments[1], "--safety", "lease", "--tls", "off"));
        Optional<String> problem = FleetScript.run(options.product(Path.of(arguments[0])), System.out);
        Path logs = Files.createDirectories(Options.module().resolve("target/fleet"));
        Shell.run("cp", "-rT", Lab.LOGS.toString(), logs.toString());
        System.out.println(problem.map(text -> "FAILED: " + text).orElse("Passed."));
        System.exit(problem.isEmpty() ? 0 : 1);
    }
}
