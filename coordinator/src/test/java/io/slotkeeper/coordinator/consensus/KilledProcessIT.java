package io.slotkeeper.coordinator.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.local.FreePorts;
import io.slotkeeper.testkit.JavaCommand;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends SIGKILL during proposals, and checks that every acknowledged record survives. */
class KilledProcessIT {
    @TempDir
    Path directory;

    @Test
    void acknowledgedRecordsSurviveSigkill() throws Exception {
        int port = FreePorts.reserve();
        long acknowledged = 0;
        for (int round = 1; round <= 3; round++) {
            acknowledged = run(port, acknowledged, round * 300);
        }
    }

    /**
     * Runs the process until {@code count} more records are acknowledged, and then kills it. Returns the last record
     * number that it printed.
     */
    private long run(int port, long before, int count) throws Exception {
        Process process = new ProcessBuilder(JavaCommand.forMainClass(
                        ProposingProcess.class,
                        Integer.toString(port),
                        directory.resolve("data").toString()))
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            long recovered = nextNumber(lines);
            assertThat(recovered).as("records after the restart").isGreaterThanOrEqualTo(before);
            long last = recovered;
            for (long printed = recovered; printed >= 0; printed = nextNumber(lines)) {
                last = printed;
                if (printed == recovered + count) {
                    // Kills through the handle, because Process.destroyForcibly() would close the stream and lose the
                    // last lines.
                    process.toHandle().destroyForcibly();
                }
            }
            return last;
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    /** Returns the next acknowledged record number, or -1 at the end of the output. A truncated line is ignored. */
    private static long nextNumber(BufferedReader lines) throws Exception {
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.startsWith("> ")) {
                return Long.parseLong(line.substring(2));
            }
        }
        return -1;
    }
}
