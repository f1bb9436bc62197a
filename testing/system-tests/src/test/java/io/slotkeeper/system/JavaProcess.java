package io.slotkeeper.system;

import io.slotkeeper.local.ProcessReaper;
import io.slotkeeper.testkit.Signals;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs one {@code slotkeeper} command in its own JVM. The output of all its starts goes to one file. */
final class JavaProcess implements AutoCloseable {
    private final List<String> prefix;
    private final List<String> arguments;
    private final Path log;
    private volatile Process process;
    private volatile long logStart;

    /** The command that precedes the arguments: Java with its options, or the launcher of an earlier release. */
    private volatile List<String> runner;

    private volatile List<String> extraArguments = List.of();

    private JavaProcess(List<String> prefix, List<String> runner, List<String> arguments, Path log) {
        this.prefix = List.copyOf(prefix);
        this.runner = List.copyOf(runner);
        this.arguments = List.copyOf(arguments);
        this.log = log;
    }

    /** Starts {@code slotkeeper} with the given heap options and arguments. */
    static JavaProcess slotkeeper(Path log, List<String> heap, List<String> arguments) {
        return slotkeeper(Release.THIS, List.of(), log, heap, arguments);
    }

    /** Starts {@code slotkeeper} of any release. {@code hostPrefix} is a command prefix, which can select a test host. */
    static JavaProcess slotkeeper(
            Release release, List<String> hostPrefix, Path log, List<String> heap, List<String> arguments) {
        return started(new JavaProcess(hostPrefix, release.command(withStack(heap)), arguments, log));
    }

    private static List<String> withStack(List<String> heap) {
        List<String> options = new ArrayList<>(heap);
        options.add("-Xss512k");
        return options;
    }

    /**
     * Stops the process with SIGTERM, and restarts it with another release and with arguments in addition to its
     * original ones.
     */
    void replaceBy(Release release, List<String> heap, List<String> additional) {
        terminate();
        awaitExit(Duration.ofSeconds(60));
        runner = release.command(withStack(heap));
        extraArguments = List.copyOf(additional);
        start();
    }

    /** Starts several agents or coordinators in one JVM. */
    static JavaProcess together(Path log, List<String> heap, List<String> arguments) {
        List<String> command = SlotkeeperJvm.withTests(withStack(heap));
        command.add(SharedJvmMain.class.getName());
        return started(new JavaProcess(List.of(), command, arguments, log));
    }

    /** Starts {@code java} with the test class path and the given arguments. */
    static JavaProcess java(Path log, List<String> arguments) {
        return started(new JavaProcess(List.of(), SlotkeeperJvm.ofTests(withStack(List.of())), arguments, log));
    }

    private static JavaProcess started(JavaProcess started) {
        started.start();
        return started;
    }

    /** Starts or restarts the process. */
    void start() {
        try {
            logStart = Files.exists(log) ? Files.size(log) : 0;
            List<String> command = new ArrayList<>(prefix);
            command.addAll(runner);
            command.addAll(arguments);
            command.addAll(extraArguments);
            ProcessBuilder builder = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
            removeSettings(builder.environment());
            // Most tests have no certificates. Unlike a flag, the variable suits the previous release too.
            builder.environment().put("SLOTKEEPER_INSECURE", "true");
            process = ProcessReaper.start(builder);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot run java", e);
        }
    }

    /** Removes the {@code SLOTKEEPER_} variables of the user who runs the tests. */
    private static void removeSettings(Map<String, String> environment) {
        environment.keySet().removeIf(name -> name.startsWith("SLOTKEEPER_"));
    }

    /** Waits until the output since the latest start contains the text. */
    JavaProcess awaitOutput(String text, Duration timeout) {
        Await.until(timeout, () -> "'" + text + "' in the output of " + log.getFileName() + ":\n" + output(), () -> {
            if (!output().contains(text) && !process.isAlive()) {
                throw new AssertionError(log.getFileName() + " exited with code " + process.exitValue()
                        + " before it printed '" + text + "':\n" + output());
            }
            return output().contains(text);
        });
        return this;
    }

    /** Returns the output since the latest start. */
    String output() {
        try {
            byte[] all = Files.readAllBytes(log);
            int from = Math.toIntExact(Math.min(logStart, all.length));
            return new String(all, from, all.length - from, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(log + " cannot be read", e);
        }
    }

    void raisePriority() {
        SlotkeeperJvm.raisePriority(process);
    }

    long pid() {
        return process.pid();
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Waits until the process exits, and returns the exit code. */
    int awaitExit(Duration timeout) {
        try {
            if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new AssertionError(log.getFileName() + " still runs after " + timeout + ":\n" + output());
            }
            return process.exitValue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for a process to exit", e);
        }
    }

    /** Sends a newline to the standard input, like pressing Enter. */
    void pressEnter() {
        try {
            process.getOutputStream().write('\n');
            process.getOutputStream().flush();
        } catch (IOException e) {
            throw new UncheckedIOException(log.getFileName() + " has closed its standard input", e);
        }
    }

    /** Sends SIGKILL. */
    void terminateForcibly() {
        process.destroyForcibly();
    }

    /** Sends SIGKILL, and waits until the process has exited. */
    void kill9() {
        terminateForcibly();
        awaitExit(Duration.ofSeconds(10));
    }

    /** Sends SIGTERM. */
    void terminate() {
        process.destroy();
    }

    /** Sends SIGSTOP. The sockets of the process stay open, but it does not reply. */
    void freeze() {
        signal("STOP");
    }

    /** Sends SIGCONT. */
    void thaw() {
        signal("CONT");
    }

    private void signal(String name) {
        Signals.send(name, process.pid());
    }

    @Override
    public void close() {
        kill9();
    }
}
