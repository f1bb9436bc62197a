package io.slotkeeper.testkit.net;

import io.slotkeeper.local.ProcessReaper;
import io.slotkeeper.testkit.History;
import io.slotkeeper.testkit.HistoryText;
import io.slotkeeper.testkit.WriteLoad;
import io.slotkeeper.testkit.WriteLoadOptions;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs a {@link WriteLoad} in a separate JVM on a host, so that it continues while the host is cut off. It is
 * controlled through pipes, which network cuts do not affect. Its times are comparable with this JVM's, because both
 * read the kernel's monotonic clock. Not thread-safe.
 */
public final class HostLoad implements AutoCloseable {
    static final String WRITING = "writing";

    private final Process process;
    private final BufferedReader output;

    private HostLoad(Process process) {
        this.process = process;
        this.output = process.inputReader(StandardCharsets.UTF_8);
    }

    /**
     * Starts the load and waits for its first acknowledged write. It logs in as the default user, and neither checks nor presents a certificate.
     *
     * @throws NetworkException if the process exits before that
     */
    public static HostLoad start(Host host, WriteLoadOptions options) {
        List<String> command = new ArrayList<>(host.enter());
        command.addAll(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx128m",
                "-cp",
                System.getProperty("java.class.path"),
                HostLoadMain.class.getName()));
        command.addAll(HostLoadMain.arguments(
                options.withFirstWriter(WriteLoad.reserve(options.writers().count()))));
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
        options.login().password().ifPresent(secret -> builder.environment().put(HostLoadMain.PASSWORD, secret));
        try {
            HostLoad load = new HostLoad(ProcessReaper.start(builder));
            load.expect(WRITING);
            return load;
        } catch (IOException e) {
            throw new UncheckedIOException("java cannot be run", e);
        }
    }

    /** Stops the writers and returns everything they recorded. */
    public History stop() {
        try {
            process.getOutputStream().close();
            return HistoryText.parse(output.lines().toList());
        } catch (IOException e) {
            throw new UncheckedIOException("the load on a host cannot be stopped", e);
        } finally {
            close();
        }
    }

    private void expect(String line) throws IOException {
        String read = output.readLine();
        if (!line.equals(read)) {
            close();
            throw new NetworkException("The load on a host printed '" + read + "' instead of '" + line + "'.");
        }
    }

    /** Kills the process if it is still running. */
    @Override
    public void close() {
        process.destroyForcibly();
    }
}
