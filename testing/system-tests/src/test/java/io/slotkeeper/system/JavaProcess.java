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

/** One {@code slotkeeper} command in a JVM of its own; its output, of all its starts, is in one file. */
final class JavaProcess implements AutoCloseable {
    private final List<String> before;
    private final List<String> words;
    private final Path log;
    private volatile Process process;
    private volatile long logStart;

    /** What runs the words: Java with its options, or the launcher of an earlier release. */
    private volatile List<String> runner;

    private volatile List<String> more = List.of();

    private JavaProcess(List<String> before, List<String> runner, List<String> words, Path log) {
        this.before = List.copyOf(before);
        this.runner = List.copyOf(runner);
        this.words = List.copyOf(words);
        this.log = log;
    }

    /** Starts {@code slotkeeper words…} with these options for its heap. */
    static JavaProcess slotkeeper(Path log, List<String> heap, List<String> words) {
        return slotkeeper(Release.THIS, List.of(), log, heap, words);
    }

    /** As above, of any release, with what comes before the command. */
    static JavaProcess slotkeeper(
            Release release, List<String> enter, Path log, List<String> heap, List<String> words) {
        return started(new JavaProcess(enter, release.command(withStack(heap)), words, log));
    }

    private static List<String> withStack(List<String> heap) {
        List<String> options = new ArrayList<>(heap);
        options.add("-Xss512k");
        return options;
    }

    /** Ends it as a service manager does, and starts it as another release, with more words than it had at first. */
    void replaceBy(Release release, List<String> heap, List<String> additional) {
        terminate();
        awaitExit(Duration.ofSeconds(60));
        runner = release.command(withStack(heap));
        more = List.copyOf(additional);
        start();
    }

    /** Starts several agents or coordinators in one JVM. */
    static JavaProcess together(Path log, List<String> heap, List<String> words) {
        List<String> command = SlotkeeperJvm.withTests(withStack(heap));
        command.add(PartsMain.class.getName());
        return started(new JavaProcess(List.of(), command, words, log));
    }

    /** Starts {@code java} with the tests' class path and these arguments. */
    static JavaProcess java(Path log, List<String> arguments) {
        return started(new JavaProcess(List.of(), SlotkeeperJvm.ofTests(withStack(List.of())), arguments, log));
    }

    private static JavaProcess started(JavaProcess started) {
        started.start();
        return started;
    }

    /** Starts it (again). */
    void start() {
        try {
            logStart = Files.exists(log) ? Files.size(log) : 0;
            List<String> command = new ArrayList<>(before);
            command.addAll(runner);
            command.addAll(words);
            command.addAll(more);
            ProcessBuilder builder = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
            forgetSettings(builder.environment());
            process = ProcessReaper.start(builder);
        } catch (IOException e) {
            throw new UncheckedIOException("java cannot be run", e);
        }
    }

    /** Settings of whoever runs the tests do not reach the processes under test. */
    private static void forgetSettings(Map<String, String> environment) {
        environment.keySet().removeIf(name -> name.startsWith("SLOTKEEPER_"));
    }

    /** Waits until the output of the latest start has this text. */
    JavaProcess awaitOutput(String text, Duration timeout) {
        Await.until(timeout, () -> "'" + text + "' in the output of " + log.getFileName() + ":\n" + output(), () -> {
            if (!output().contains(text) && !process.isAlive()) {
                throw new AssertionError(log.getFileName() + " ended with " + process.exitValue() + " before it said '"
                        + text + "':\n" + output());
            }
            return output().contains(text);
        });
        return this;
    }

    /** What the latest start has written until now. */
    String output() {
        try {
            byte[] all = Files.readAllBytes(log);
            int from = Math.toIntExact(Math.min(logStart, all.length));
            return new String(all, from, all.length - from, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(log + " cannot be read", e);
        }
    }

    void takePrecedence() {
        SlotkeeperJvm.givePrecedence(process);
    }

    long pid() {
        return process.pid();
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Waits for its end and returns the exit code. */
    int awaitExit(Duration timeout) {
        try {
            if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new AssertionError(log.getFileName() + " still runs after " + timeout + ":\n" + output());
            }
            return process.exitValue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for a process to end", e);
        }
    }

    /** Presses Enter. */
    void enter() {
        try {
            process.getOutputStream().write('\n');
            process.getOutputStream().flush();
        } catch (IOException e) {
            throw new UncheckedIOException(log.getFileName() + " reads nothing any more", e);
        }
    }

    /** SIGKILL. */
    void terminateForcibly() {
        process.destroyForcibly();
    }

    /** SIGKILL, and waits until it is gone. */
    void kill9() {
        terminateForcibly();
        awaitExit(Duration.ofSeconds(10));
    }

    /** SIGTERM. */
    void terminate() {
        process.destroy();
    }

    /** SIGSTOP: its sockets stay open and nothing answers. */
    void freeze() {
        signal("STOP");
    }

    /** SIGCONT. */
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
