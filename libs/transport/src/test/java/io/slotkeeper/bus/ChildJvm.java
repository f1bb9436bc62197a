package io.slotkeeper.bus;

import io.slotkeeper.testkit.JavaCommand;
import io.slotkeeper.testkit.Signals;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.awaitility.Awaitility;

/**
 * A child JVM that runs {@link BusProcess}. Records when each line was first printed. Closing this object kills the
 * JVM.
 */
final class ChildJvm implements AutoCloseable {
    private final Process process;
    private final Map<String, Long> firstSeenNanos = new ConcurrentHashMap<>();

    private ChildJvm(Process process) {
        this.process = process;
    }

    static ChildJvm start(String... arguments) throws IOException {
        List<String> command = JavaCommand.forMainClass(BusProcess.class, arguments);
        ChildJvm child = new ChildJvm(
                new ProcessBuilder(command).redirectErrorStream(true).start());
        Thread reader = new Thread(child::read, "output-of-" + arguments[1]);
        reader.setDaemon(true);
        reader.start();
        return child;
    }

    private void read() {
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                System.out.println(process.pid() + " " + line);
                if (line.startsWith("> ")) {
                    firstSeenNanos.putIfAbsent(line.substring(2), System.nanoTime());
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits for a line, and returns the {@link System#nanoTime} at which it was first seen. */
    long await(String line) {
        await(line, 120);
        return firstSeenNanos.get(line);
    }

    void await(String line, int seconds) {
        Awaitility.await(line)
                .pollInterval(Duration.ofMillis(5))
                .atMost(Duration.ofSeconds(seconds))
                .until(() -> firstSeenNanos.containsKey(line));
    }

    boolean hasPrinted(String line) {
        return firstSeenNanos.containsKey(line);
    }

    void forget(String line) {
        firstSeenNanos.remove(line);
    }

    /** Sends a signal by name, such as {@code STOP}. */
    void signal(String name) {
        Signals.send(name, process.pid());
    }

    /** Sends SIGKILL and waits until the process has exited. */
    void kill() {
        // Process.destroyForcibly() would close the output while it is being read, and the reader's exception would
        // fail any Awaitility wait.
        process.toHandle().destroyForcibly();
        Awaitility.await().until(() -> !process.isAlive());
    }

    @Override
    public void close() {
        kill();
    }
}
