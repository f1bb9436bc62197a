package io.slotkeeper.system;

import io.slotkeeper.local.FreePorts;
import io.slotkeeper.local.ProcessReaper;
import io.slotkeeper.testkit.Signals;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;

/** Runs one {@code slotkeeper} command in its own JVM, with its own directory for temporary files. */
final class QuickstartProcess implements AutoCloseable {
    private final Path output;
    private final Path temporary;
    private final Process process;

    /** The ports of one quickstart. Each is the first port of a block. */
    record Ports(int redis, int nodes, int http, int cluster, int raft) {
        /** Reserves ports for the nodes and for three coordinators. */
        static Ports forNodes(int nodes) {
            return new Ports(
                    FreePorts.reserveBlock(nodes),
                    nodes,
                    FreePorts.reserveBlock(3),
                    FreePorts.reserveBlock(11),
                    FreePorts.reserveBlock(3));
        }

        List<String> flags() {
            return List.of(
                    "--redis-port=" + redis,
                    "--http-port=" + http,
                    "--cluster-port=" + cluster,
                    "--raft-port=" + raft,
                    "--topology-port=0");
        }

        List<Integer> all() {
            List<Integer> all = new ArrayList<>(List.of(http, cluster, cluster + 10, raft));
            IntStream.range(redis, redis + nodes).forEach(port -> {
                all.add(port);
                all.add(port + FreePorts.BUS_OFFSET);
            });
            return all;
        }
    }

    private QuickstartProcess(Path output, Path temporary, Process process) {
        this.output = output;
        this.temporary = temporary;
        this.process = process;
    }

    /** Starts {@code slotkeeper} with the arguments. Its output and temporary files go below the directory. */
    static QuickstartProcess start(Path directory, List<String> arguments) {
        try {
            Path own = Files.createTempDirectory(directory, "run");
            Path temporary = Files.createDirectory(own.resolve("tmp"));
            Path output = own.resolve("output");
            List<String> command = new ArrayList<>(Signals.defaultSigintPrefix());
            command.addAll(SlotkeeperJvm.command(List.of("-Xmn32m", "-Djava.io.tmpdir=" + temporary)));
            command.addAll(arguments);
            ProcessBuilder builder =
                    new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
            builder.environment().keySet().removeIf(name -> name.startsWith("SLOTKEEPER_"));
            return new QuickstartProcess(output, temporary, ProcessReaper.start(builder));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot run java", e);
        }
    }

    /** Returns the standard output and standard error so far. */
    String output() {
        try {
            return Files.readString(output);
        } catch (IOException e) {
            throw new UncheckedIOException(output + " cannot be read", e);
        }
    }

    /**
     * Waits until the cluster serves, and then raises the process's priority. A higher priority during startup would
     * delay other tests.
     */
    QuickstartProcess awaitReady() {
        awaitOutput("READY");
        SlotkeeperJvm.raisePriority(process);
        return this;
    }

    /** Waits until the output contains the text. */
    QuickstartProcess awaitOutput(String text) {
        Awaitility.await("'" + text + "' in " + output)
                .pollInterval(Duration.ofMillis(20))
                .atMost(Duration.ofSeconds(90))
                .until(() -> {
                    if (!process.isAlive() && !output().contains(text)) {
                        throw new AssertionError("the process exited before it printed '" + text + "':\n" + output());
                    }
                    return output().contains(text);
                });
        return this;
    }

    long pid() {
        return process.pid();
    }

    /**
     * Returns the direct children of the process. Grandchildren are excluded, because redis-server forks to write an
     * RDB.
     */
    List<ProcessHandle> children() {
        return process.children().toList();
    }

    /** Returns Slotkeeper's own temporary files. Files that libraries create are ignored. */
    List<String> temporaryFiles() {
        try (var files = Files.list(temporary)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.startsWith("slotkeeper"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(temporary + " cannot be read", e);
        }
    }

    /**
     * Returns whether the process was started with SIGINT ignored. Shells do that for background jobs, and Java does
     * not undo it.
     */
    boolean ignoresInterrupts() {
        try {
            return Files.readAllLines(Path.of("/proc/" + process.pid() + "/status")).stream()
                    .filter(line -> line.startsWith("SigIgn:"))
                    .anyMatch(line -> (Long.parseUnsignedLong(line.substring(7).strip(), 16) & 2) != 0);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read /proc", e);
        }
    }

    /** Sends SIGINT, like Ctrl-C. */
    void interrupt() {
        Signals.send("INT", process.pid());
    }

    /** Sends SIGTERM. */
    void terminate() {
        process.destroy();
    }

    /** Sends SIGKILL, and waits until the process has exited. */
    void kill9() {
        process.destroyForcibly();
        awaitExit();
    }

    /** Waits until the process exits, and returns the exit code. */
    int awaitExit() {
        try {
            if (!process.waitFor(60, TimeUnit.SECONDS)) {
                throw new AssertionError("the process is still running:\n" + output());
            }
            return process.exitValue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for a process to exit", e);
        }
    }

    @Override
    public void close() {
        kill9();
    }
}
