package io.slotkeeper.blackbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.slotkeeper.blackbox.plan.Round;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Runs rounds one after another. It replaces its installation after a failed round, or to change the layout. */
record Lane(Options options, Path launcher, Schedule schedule, Results results, PrintStream out) {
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
        List<String> arguments = new ArrayList<>(List.of(launcher.toString()));
        arguments.addAll(options.arguments());
        Process worker = Workers.start(Worker.class, arguments);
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
        Optional<String> line = Workers.readLine(worker, replies);
        return line.isEmpty()
                ? RoundResult.error(options, round, "the worker crashed or hung")
                : RoundResult.parse(line.get());
    }
}
