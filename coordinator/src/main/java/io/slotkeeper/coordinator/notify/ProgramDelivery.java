package io.slotkeeper.coordinator.notify;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Delivers a notification by running a program. The event is passed on standard input, and never becomes part of a
 * command line.
 */
record ProgramDelivery(Path file, Duration timeout) implements Notifications.Delivery {

    @Override
    public void deliver(String json) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(file.toString())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            // The write blocks if the event exceeds the pipe's buffer and the program does not read it.
            Thread.ofPlatform().daemon().name("notification-input").start(() -> writeInput(process, json));
            if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IOException(file + " did not exit within " + timeout.toSeconds() + " s and was killed");
            }
            if (process.exitValue() != 0) {
                throw new IOException(file + " failed with exit code " + process.exitValue());
            }
        } finally {
            kill(process.toHandle());
        }
    }

    /**
     * Kills a program that still runs, and its children: a script usually hangs in one of them. {@link
     * Process#destroyForcibly} would also close the input, and so wait for a blocked write.
     */
    private static void kill(ProcessHandle program) {
        List<ProcessHandle> children = program.isAlive() ? program.descendants().toList() : List.of();
        program.destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
    }

    /** Writes the event to the program's standard input. The program does not have to read it. */
    private static void writeInput(Process process, String json) {
        try (OutputStream in = process.getOutputStream()) {
            in.write((json + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException ended) {
            // The program closed its input early. Its exit code decides whether the delivery succeeded.
        }
    }
}
