package io.slotkeeper.blackbox.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** One process under a supervisor, which restarts it unless the nemesis holds it down. Thread-safe. */
public final class Service {
    private final Supplier<ProcessBuilder> command;
    private final boolean forks;
    private final Path log;
    private Process process;
    private boolean held = true;
    private boolean frozen;

    /** With {@code forks}, the command is a wrapper whose only child is the service. */
    Service(Supplier<ProcessBuilder> command, boolean forks, Path log) {
        this.command = command;
        this.forks = forks;
        this.log = log;
    }

    public synchronized boolean isHeld() {
        return held;
    }

    public synchronized void kill() {
        held = true;
        List<ProcessHandle> children = process.descendants().toList();
        if (!forks || children.isEmpty()) {
            process.destroyForcibly();
        }
        children.forEach(ProcessHandle::destroyForcibly);
        process.onExit().join();
    }

    /** Sends SIGTERM, and does not wait for the exit. */
    public synchronized void stop() {
        held = true;
        signal("TERM");
    }

    public synchronized boolean isRunning() {
        return process != null && process.isAlive();
    }

    public synchronized void killChildren() {
        process.children().forEach(ProcessHandle::destroyForcibly);
    }

    public synchronized void freeze() {
        frozen = true;
        signal("STOP");
    }

    /** Makes a JVM write its threads' stacks to its log. */
    public synchronized void dumpThreads() {
        signal("QUIT");
    }

    /** Kills and starts the process, unless another fault holds it down. */
    public synchronized void restart() {
        if (!held) {
            kill();
            release();
        }
    }

    /** Ends all faults of the process. */
    public synchronized void release() {
        if (frozen) {
            signal("CONT");
        }
        frozen = false;
        held = false;
        supervise();
    }

    /** Starts the process if it should run and does not, and returns whether it did. */
    synchronized boolean supervise() {
        if (held || isRunning()) {
            return false;
        }
        try {
            process = command.get()
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .start();
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void signal(String name) {
        Stream<ProcessHandle> target = forks ? process.children() : Stream.of(process.toHandle());
        // The signal fails only if the process has just exited.
        target.filter(ProcessHandle::isAlive)
                .forEach(it -> Shell.attempt(new ProcessBuilder("kill", "-" + name, Long.toString(it.pid()))));
    }
}
