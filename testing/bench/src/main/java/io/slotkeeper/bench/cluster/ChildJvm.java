package io.slotkeeper.bench.cluster;

import io.slotkeeper.cli.ServerClassPath;
import io.slotkeeper.local.JavaCommand;
import io.slotkeeper.local.ProcessReaper;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * One {@code slotkeeper} command in a JVM of its own, with the options that the launcher script gives it. Its output goes
 * to files; it never outlives this JVM. Closing may be repeated; thread-safe.
 */
record ChildJvm(String name, Process process, Path output, Path errors) implements AutoCloseable {
    /** That of this JVM, unless it has more than the launcher would give it, as in tests. */
    private static final String CLASS_PATH =
            System.getProperty("slotkeeper.bench.class-path", System.getProperty("java.class.path"));

    private static final int STOP_SECONDS = 8;
    private static final int LOG_LINES = 12;

    /**
     * Starts {@code slotkeeper args…}.
     *
     * @param name of the output files
     * @param directory for output and temporary files; the child's own end up there too, so whoever deletes it deletes all
     * @param options the names of its argument files, from {@link LauncherOptions}
     */
    static ChildJvm start(String name, Path directory, List<String> options, List<String> args) {
        return start(List.of(), name, directory, options, args);
    }

    /** As above, with words before the command, which decide where it runs. */
    static ChildJvm start(List<String> enter, String name, Path directory, List<String> options, List<String> args) {
        List<String> command = new ArrayList<>(enter);
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(LauncherOptions.arguments(options));
        command.addAll(JavaCommand.withoutWarnings());
        command.addAll(archive(args.get(0)));
        command.add("-Djava.io.tmpdir=" + directory);
        Optional<ServerClassPath> server = Stream.of(ServerClassPath.values())
                .filter(each -> each.name().equalsIgnoreCase(args.get(0)))
                .findFirst();

        command.addAll(
                List.of("-cp", server.map(own -> own.of(CLASS_PATH)).orElse(CLASS_PATH), "io.slotkeeper.cli.Main"));
        command.addAll(args);
        Path output = directory.resolve(name + ".out");
        Path errors = directory.resolve(name + ".err");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectOutput(output.toFile()).redirectError(errors.toFile());
        if (server.isPresent()) {
            builder.environment().putAll(LauncherOptions.MALLOC);
        }
        try {
            Process process = ProcessReaper.start(builder);
            return new ChildJvm(name, process, output, errors);
        } catch (IOException e) {
            throw new BenchFailure(name + " cannot be started: " + e.getMessage() + ". Check JAVA_HOME.", e);
        }
    }

    /** What {@code slotkeeper rehearse} wrote beside the jar, if it was run, as the launcher script uses it. */
    private static List<String> archive(String part) {
        int end = CLASS_PATH.indexOf(File.pathSeparatorChar);
        Path jar = Path.of(end < 0 ? CLASS_PATH : CLASS_PATH.substring(0, end));
        return Stream.of(part + "s", "servers")
                .map(name ->
                        jar.resolveSibling(name + "-jdk" + Runtime.version().feature() + ".jsa"))
                .filter(Files::exists)
                .findFirst()
                .map(archive -> List.of("-XX:SharedArchiveFile=" + archive, LauncherOptions.file("shared-archive")))
                .orElse(List.of());
    }

    long pid() {
        return process.pid();
    }

    /**
     * Waits for a line that begins like this on its standard output.
     *
     * @throws BenchFailure if the process ends before, or the time is over; with the end of what it said
     */
    void awaitLine(String beginning, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (lines(output).stream().noneMatch(line -> line.startsWith(beginning))) {
            if (!process.isAlive()) {
                throw new BenchFailure(name + " ended with exit code " + process.exitValue() + ". " + said());
            }
            if (System.nanoTime() - deadline > 0) {
                throw new BenchFailure(
                        name + " did not print " + beginning + " within " + timeout.toSeconds() + " s. " + said());
            }
            pause();
        }
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** The process must run now; else a failure with the end of what it said. */
    void requireAlive() {
        if (!process.isAlive()) {
            throw new BenchFailure(name + " has ended with exit code " + process.exitValue() + ". " + said());
        }
    }

    /** The end of both outputs, for an error text. */
    String said() {
        List<String> all = new ArrayList<>(lines(output));
        all.addAll(lines(errors));
        return "It said:\n" + String.join("\n", all.subList(Math.max(0, all.size() - LOG_LINES), all.size()));
    }

    /** SIGKILL, without waiting. */
    void kill9() {
        process.destroyForcibly();
    }

    /** SIGTERM, and SIGKILL when it is still there some seconds later. */
    @Override
    public void close() {
        process.destroy();
        try {
            if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }

    /** Asks it to end without waiting, so that several can end side by side. */
    void askToEnd() {
        process.destroy();
    }

    private static List<String> lines(Path file) {
        try {
            return Files.exists(file) ? Files.readAllLines(file, StandardCharsets.ISO_8859_1) : List.of();
        } catch (IOException e) {
            throw new BenchFailure(file + " cannot be read: " + e.getMessage(), e);
        }
    }

    private void pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(20);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BenchFailure("Interrupted while " + name + " was starting.", e);
        }
    }
}
