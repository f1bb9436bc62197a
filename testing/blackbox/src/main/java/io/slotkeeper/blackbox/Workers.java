package io.slotkeeper.blackbox;

import io.slotkeeper.blackbox.lab.Sandbox;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs the suite's own JVMs, each in a new {@link Sandbox}. */
final class Workers {
    /** Far longer than all timeouts of a round or an incident together. */
    private static final long REPLY_MINUTES = 15;

    private Workers() {}

    static Process start(Class<?> main, List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData", "-Xmx256m"));
        command.addAll(List.of(
                "-cp", System.getProperty("java.class.path"), "-Dslotkeeper.blackbox.module=" + Options.module()));
        command.add(main.getName());
        command.addAll(arguments);
        return new ProcessBuilder(Sandbox.around(command))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    /** Runs the lane on so many threads, and waits for all of them. */
    static void inParallel(int threads, Runnable lane) {
        Stream.generate(() -> CompletableFuture.runAsync(lane, job -> new Thread(job, "lane").start()))
                .limit(threads)
                .toList()
                .forEach(CompletableFuture::join);
    }

    /** The worker's next reply, unless it has crashed. A worker that hangs is killed. */
    static Optional<String> readLine(Process worker, BufferedReader replies) throws IOException {
        CompletableFuture<Void> deadline = CompletableFuture.runAsync(
                worker.toHandle()::destroyForcibly, CompletableFuture.delayedExecutor(REPLY_MINUTES, TimeUnit.MINUTES));
        String line = replies.readLine();
        deadline.cancel(false);
        return Optional.ofNullable(line);
    }
}
