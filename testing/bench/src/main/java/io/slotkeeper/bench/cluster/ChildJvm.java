package io.slotkeeper.bench.cluster;

import io.slotkeeper.cli.ServerClassPath;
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
 * One {@code slotkeeper} command in a separate JVM, with the options that the launcher script would use. Its output
 * goes to files, and it never outlives this JVM. Closing is idempotent. Thread-safe.
 */
record ChildJvm(String name, Process process, Path output, Path errors) implements AutoCloseable {
    /** This JVM's class path by default. Tests override it, because their class path has more than the launcher's. */
    private static final String CLASS_PATH =
            System.getProperty("slotkeeper.bench.class-path", System.getProperty("java.class.path"));

    private static final int STOP_SECONDS = 8;
    private static final int LOG_LINES = 12;

    /**
     * Starts {@code slotkeeper args…}.
     *
     * @param name the base name of the output files
     * @param directory receives the output and the child's temporary files, so that deleting it removes everything
     * @param options the names of the JVM argument files, from {@link LauncherOptions}
     */
    static ChildJvm start(String name, Path directory, List<String> options, List<String> args) {
        return start(List.of(), name, directory, options, args);
    }

    /** Starts {@code slotkeeper args…} with a command prefix that decides where it runs. */
    static ChildJvm start(
            List<String> commandPrefix, String name, Path directory, List<String> options, List<String> args) {
        List<String> command = new ArrayList<>(commandPrefix);
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(LauncherOptions.arguments(options));
        String part = args.get(0).replace("host-agent", "agent");
        command.addAll(archive(part));
        command.add("-Djava.io.tmpdir=" + directory);
        Optional<ServerClassPath> server = Stream.of(ServerClassPath.values())
                .filter(each -> each.name().equalsIgnoreCase(part))
                .findFirst();

        command.addAll(List.of(
                "-cp", server.map(own -> own.resolve(CLASS_PATH)).orElse(CLASS_PATH), "io.slotkeeper.cli.Main"));
        command.addAll(args);
        Path output = directory.resolve(name + ".out");
        Path errors = directory.resolve(name + ".err");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectOutput(output.toFile()).redirectError(errors.toFile());
        if (server.isPresent()) {
            builder.environment().putAll(LauncherOptions.MALLOC);
            builder.environment().put("SLOTKEEPER_INSECURE", "true");
        }
        try {
            Process process = ProcessReaper.start(builder);
            return new ChildJvm(name, process, output, errors);
        } catch (IOException e) {
            throw new BenchFailure(name + " cannot be started: " + e.getMessage() + ". Check JAVA_HOME.", e);
        }
    }

    /** Returns the options for the CDS archive beside the jar, if one was built. The launcher script does the same. */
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
     * Waits for a line with this prefix on the standard output.
     *
     * @throws BenchFailure if the process exits first or the timeout expires; the message contains the end of its
     *     output
     */
    void awaitLine(String prefix, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (lines(output).stream().noneMatch(line -> line.startsWith(prefix))) {
            if (!process.isAlive()) {
                throw new BenchFailure(name + " exited with code " + process.exitValue() + ". " + outputTail());
            }
            if (System.nanoTime() - deadline > 0) {
                throw new BenchFailure(
                        name + " did not print " + prefix + " within " + timeout.toSeconds() + " s. " + outputTail());
            }
            pause();
        }
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Throws a failure with the end of the output if the process has exited. */
    void requireAlive() {
        if (!process.isAlive()) {
            throw new BenchFailure(name + " has exited with code " + process.exitValue() + ". " + outputTail());
        }
    }

    /** Returns the end of the standard output and error, for an error message. */
    String outputTail() {
        List<String> all = new ArrayList<>(lines(output));
        all.addAll(lines(errors));
        return "Its output was:\n" + String.join("\n", all.subList(Math.max(0, all.size() - LOG_LINES), all.size()));
    }

    /** Sends SIGKILL without waiting. */
    void kill9() {
        process.destroyForcibly();
    }

    /** Sends SIGTERM, and SIGKILL if the process is still running a few seconds later. */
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

    /** Sends SIGTERM without waiting, so that several processes can exit in parallel. */
    void requestStop() {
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
