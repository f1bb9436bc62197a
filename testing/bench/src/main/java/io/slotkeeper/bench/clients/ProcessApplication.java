package io.slotkeeper.bench.clients;

import io.slotkeeper.bench.cluster.BenchDirectory;
import io.slotkeeper.bench.cluster.BenchFailure;
import io.slotkeeper.local.ProcessReaper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * An application in a separate process, which prints the outcome of each operation. The process never outlives this
 * JVM.
 */
final class ProcessApplication implements Application {
    private static final int STOP_SECONDS = 5;

    private final String name;
    private final BenchDirectory directory;
    private final Process process;
    private final Writer keys;
    private final OperationReports reports = new OperationReports(WRITERS, READERS, System.nanoTime());
    private volatile Optional<String> failure = Optional.empty();

    private ProcessApplication(String name, BenchDirectory directory, Process process) {
        this.name = name;
        this.directory = directory;
        this.process = process;
        this.keys = process.outputWriter(StandardCharsets.UTF_8);
    }

    /**
     * Starts the process.
     *
     * @param directory contains the program, and is deleted on close
     */
    static ProcessApplication start(String name, BenchDirectory directory, ProcessBuilder command) {
        try {
            Process process = ProcessReaper.start(command.redirectErrorStream(true));
            ProcessApplication application = new ProcessApplication(name, directory, process);
            Thread listener = new Thread(application::listen, "application-" + name);
            listener.setDaemon(true);
            listener.start();
            application.sendKeys();
            return application;
        } catch (IOException e) {
            directory.close();
            throw new BenchFailure(name + " cannot be started: " + e.getMessage(), e);
        }
    }

    private void sendKeys() {
        try {
            keys.write(
                    LongStream.range(0, KEYS).mapToObj(Application::key).collect(Collectors.joining("\n", "", "\n\n")));
            keys.flush();
        } catch (IOException e) {
            // The process has already exited. The next caller that waits for answers gets the reason.
            failure = Optional.of(e.getMessage());
        }
    }

    private void listen() {
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                reports.onLine(line, System.nanoTime());
            }
            failure = Optional.of("the process has exited");
        } catch (IOException | UncheckedIOException | IllegalArgumentException e) {
            failure = Optional.of(e.getMessage());
        }
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public long answers() {
        requireRunning();
        return reports.answers();
    }

    @Override
    public void reset() {
        reports.reset(System.nanoTime());
    }

    @Override
    public void report(ClientStats stats) {
        reports.report(stats, System.nanoTime());
    }

    @Override
    public List<String> errors() {
        return reports.errors();
    }

    @Override
    public Optional<String> pendingSince(long nanoTime) {
        requireRunning();
        return reports.haveAllAnswersSince(nanoTime) ? Optional.empty() : Optional.of(name + " has no answer");
    }

    private void requireRunning() {
        failure.ifPresent(reason -> {
            throw new BenchFailure(name + " has stopped: " + reason + ". Its output was:\n" + reports.otherOutput());
        });
    }

    /** Stops the process by closing its standard input. */
    @Override
    public void close() {
        try {
            keys.close();
            if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (IOException e) {
            process.destroyForcibly();
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        } finally {
            directory.close();
        }
    }
}
