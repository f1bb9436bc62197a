package io.slotkeeper.blackbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.slotkeeper.blackbox.lab.Sandbox;
import io.slotkeeper.blackbox.plan.Round;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Runs rounds one after another. It replaces its installation after a failed round, or to change the layout. */
record Lane(Options options, Path launcher, Schedule schedule, Results results, PrintStream out) {
    /** Far longer than all timeouts of a round together. */
    private static final long ROUND_MINUTES = 15;

    void run() {
        for (Optional<Round> first = schedule.open(); first.isPresent(); first = schedule.open()) {
            try {
                runInstallation(first.get());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } finally {
                schedule.close(first.get().layout());
            }
        }
    }

    private void runInstallation(Round first) throws IOException {
        Process worker = new ProcessBuilder(Sandbox.around(workerCommand()))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (BufferedReader replies = worker.inputReader(UTF_8);
                PrintStream requests = new PrintStream(worker.getOutputStream(), true, UTF_8)) {
            Optional<Round> round = Optional.of(first);
            while (round.isPresent()) {
                requests.println(round.get().number());
                RoundResult result = await(worker, replies, round.get());
                results.add(result);
                out.println(result.report());
                round = result.passed() ? schedule.next(first.layout()) : Optional.empty();
            }
        } finally {
            worker.onExit()
                    .completeOnTimeout(worker, 10, TimeUnit.SECONDS)
                    .join()
                    .destroyForcibly();
        }
    }

    private RoundResult await(Process worker, BufferedReader replies, Round round) throws IOException {
        CompletableFuture<Void> deadline = CompletableFuture.runAsync(
                worker.toHandle()::destroyForcibly, CompletableFuture.delayedExecutor(ROUND_MINUTES, TimeUnit.MINUTES));
        String line = replies.readLine();
        deadline.cancel(false);
        return line == null ? RoundResult.error(options, round, "the worker crashed or hung") : RoundResult.parse(line);
    }

    private List<String> workerCommand() {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData", "-Xmx256m"));
        command.addAll(List.of(
                "-cp", System.getProperty("java.class.path"), "-Dslotkeeper.blackbox.module=" + Options.module()));
        command.addAll(List.of(Worker.class.getName(), launcher.toString()));
        command.addAll(options.arguments());
        return command;
    }
}
