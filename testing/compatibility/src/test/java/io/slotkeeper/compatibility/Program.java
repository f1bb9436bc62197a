package io.slotkeeper.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.slotkeeper.local.ProcessReaper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A child process whose output goes to a log file in the work directory. */
final class Program implements AutoCloseable {
    /** Allows for a dozen JVMs that start at once on two cores. */
    static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final Path log;
    private final Process process;

    private Program(Path log, Process process) {
        this.log = log;
        this.process = process;
    }

    static Program start(String name, List<String> command) throws IOException {
        Path log = ProjectBuilder.WORK.resolve(name + ".log");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().keySet().removeIf(variable -> variable.startsWith("SLOTKEEPER_"));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        return new Program(log, ProcessReaper.start(builder));
    }

    /** Starts a JVM. The arguments are further JVM options, the main class and its arguments. */
    static Program java(String name, String classPath, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow"));
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> option.startsWith("-XX:StackShadowPages="))
                .forEach(command::add);
        command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx384m", "-cp", classPath));
        command.addAll(List.of(arguments));
        return start(name, command);
    }

    String output() {
        try {
            return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until the output contains the text. Fails at once if the process exits without it. */
    void awaitOutput(String text) {
        awaitOutput(0, text);
    }

    /** Like {@link #awaitOutput(String)}, but ignores the output so far. */
    void awaitNewOutput(String text) {
        awaitOutput(output().length(), text);
    }

    private void awaitOutput(int from, String text) {
        await("'" + text + "' in " + log)
                .atMost(TIMEOUT)
                .until(() -> !process.isAlive() || output().indexOf(text, from) >= 0);
        assertThat(output().substring(from))
                .as("the end of %s, which has%n%s", log, output())
                .contains(text);
    }

    int awaitExit(Duration timeout) {
        await("the exit of the process that writes " + log).atMost(timeout).until(() -> !process.isAlive());
        return process.exitValue();
    }

    @Override
    public void close() {
        process.destroy();
        awaitExit(TIMEOUT);
    }
}
