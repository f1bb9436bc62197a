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

/** One {@code slotkeeper} command in a JVM of its own, with a directory of its own for temporary files. */
final class QuickstartProcess implements AutoCloseable {
    private final Path output;
    private final Path temporary;
    private final Process process;

    /** Ports of one quickstart, each the first of a block. */
    record Ports(int redis, int nodes, int http, int cluster, int raft) {
        /** With room for three coordinators. */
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

    /** Starts {@code slotkeeper words…}; output and temporary files are below the directory. */
    static QuickstartProcess start(Path directory, List<String> words) {
        try {
            Path own = Files.createTempDirectory(directory, "run");
            Path temporary = Files.createDirectory(own.resolve("tmp"));
            Path output = own.resolve("output");
            List<String> command = new ArrayList<>(Signals.defaultSigintPrefix());
            command.addAll(SlotkeeperJvm.command(List.of("-Xmn32m", "-Djava.io.tmpdir=" + temporary)));
            command.addAll(words);
            ProcessBuilder builder =
                    new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
            builder.environment().keySet().removeIf(name -> name.startsWith("SLOTKEEPER_"));
            return new QuickstartProcess(output, temporary, ProcessReaper.start(builder));
        } catch (IOException e) {
            throw new UncheckedIOException("java cannot be run", e);
        }
    }

    /** What it has written until now, errors included. */
    String output() {
        try {
            return Files.readString(output);
        } catch (IOException e) {
            throw new UncheckedIOException(output + " cannot be read", e);
        }
    }

    /** Waits until its cluster serves. It goes before other processes from then on; its start would hold other tests up. */
    QuickstartProcess awaitReady() {
        awaitOutput("READY");
        SlotkeeperJvm.givePrecedence(process);
        return this;
    }

    /** Waits until it has written this. */
    QuickstartProcess awaitOutput(String text) {
        Awaitility.await("'" + text + "' in " + output)
                .pollInterval(Duration.ofMillis(20))
                .atMost(Duration.ofSeconds(90))
                .until(() -> {
                    if (!process.isAlive() && !output().contains(text)) {
                        throw new AssertionError("it ended before it said '" + text + "':\n" + output());
                    }
                    return output().contains(text);
                });
        return this;
    }

    long pid() {
        return process.pid();
    }

    /** Children of the process; not theirs, since a redis-server forks while it writes a snapshot. */
    List<ProcessHandle> children() {
        return process.children().toList();
    }

    /** Files that it has in the directory for temporary files, but for those of libraries that have no owner. */
    List<String> temporaryFiles() {
        try (var files = Files.list(temporary)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.startsWith("slotkeeper"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(temporary + " cannot be read", e);
        }
    }

    /** Whether it was started with SIGINT ignored, as shells do with background jobs: Java keeps it so. */
    boolean ignoresInterrupts() {
        try {
            return Files.readAllLines(Path.of("/proc/" + process.pid() + "/status")).stream()
                    .filter(line -> line.startsWith("SigIgn:"))
                    .anyMatch(line -> (Long.parseUnsignedLong(line.substring(7).strip(), 16) & 2) != 0);
        } catch (IOException e) {
            throw new UncheckedIOException("no /proc here", e);
        }
    }

    /** SIGINT, as Ctrl-C sends it. */
    void interrupt() {
        Signals.send("INT", process.pid());
    }

    /** SIGTERM. */
    void terminate() {
        process.destroy();
    }

    /** SIGKILL, and waits for its end. */
    void kill9() {
        process.destroyForcibly();
        awaitExit();
    }

    /** Waits for its end and returns the exit code. */
    int awaitExit() {
        try {
            if (!process.waitFor(60, TimeUnit.SECONDS)) {
                throw new AssertionError("it still runs:\n" + output());
            }
            return process.exitValue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for a process to end", e);
        }
    }

    @Override
    public void close() {
        kill9();
    }
}
