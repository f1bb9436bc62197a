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

/** An application in a process of its own, which says what becomes of each operation. It never outlives this JVM. */
final class ProcessApplication implements Application {
    private static final int STOP_SECONDS = 5;

    private final String name;
    private final BenchDirectory directory;
    private final Process process;
    private final Writer keys;
    private final OperationReports reports = new OperationReports(WRITERS, READERS, System.nanoTime());
    private volatile Optional<String> broken = Optional.empty();

    private ProcessApplication(String name, BenchDirectory directory, Process process) {
        this.name = name;
        this.directory = directory;
        this.process = process;
        this.keys = process.outputWriter(StandardCharsets.UTF_8);
    }

    /**
     * Starts one.
     *
     * @param directory with its program; deleted in the end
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
            // It has ended already, which whoever waits for its answers hears with the reason.
            broken = Optional.of(e.getMessage());
        }
    }

    private void listen() {
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                reports.hear(line, System.nanoTime());
            }
            broken = Optional.of("it has ended");
        } catch (IOException | UncheckedIOException | IllegalArgumentException e) {
            broken = Optional.of(e.getMessage());
        }
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public long answers() {
        requireWhole();
        return reports.answers();
    }

    @Override
    public void reset() {
        reports.reset(System.nanoTime());
    }

    @Override
    public void report(ClientFigures figures) {
        reports.report(figures, System.nanoTime());
    }

    @Override
    public List<String> errors() {
        return reports.errors();
    }

    @Override
    public Optional<String> missingSince(long nanoTime) {
        requireWhole();
        return reports.haveAllAnswersSince(nanoTime) ? Optional.empty() : Optional.of(name + " has no answer");
    }

    private void requireWhole() {
        broken.ifPresent(reason -> {
            throw new BenchFailure(name + " does not go on: " + reason + ". It said:\n" + reports.said());
        });
    }

    /** The end of its input ends it. */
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
