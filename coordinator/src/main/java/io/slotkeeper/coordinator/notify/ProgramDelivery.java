package io.slotkeeper.coordinator.notify;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * Delivers a notification by running a program. The event is passed on standard input, and never becomes part of a
 * command line.
 */
record ProgramDelivery(Path file) implements Delivery {
    private static final long TIMEOUT_SECONDS = 30;

    @Override
    public void deliver(String json) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(file.toString())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            writeInput(process, json);
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw new IOException(file + " did not exit within " + TIMEOUT_SECONDS + " s and was killed");
            }
            if (process.exitValue() != 0) {
                throw new IOException(file + " failed with exit code " + process.exitValue());
            }
        } finally {
            process.destroyForcibly();
        }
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
