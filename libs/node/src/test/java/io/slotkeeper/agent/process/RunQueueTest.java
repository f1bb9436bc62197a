package io.slotkeeper.agent.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.agent.process.CpuContention.RunQueue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunQueueTest {
    @TempDir
    Path root;

    @ParameterizedTest
    @CsvSource({"0, 0-1, 9", "5, '0-3,8,10', 3", "-10, 0-1, 0"})
    void theQueueIsDividedByTheHostsCoresUnlessTheAgentHasPriority(int nice, String online, double expected)
            throws IOException {
        write("proc/loadavg", "1.20 0.80 0.40 18/412 9911\n");
        write("proc/self/stat", "7 (a) b) S 1 7 7 0 -1 4194304 1 0 0 0 3 1 0 0 20 " + nice + " 30 0 99\n");
        write("sys/devices/system/cpu/online", online + "\n");

        assertThat(new RunQueue(root).runnablePerCore()).isEqualTo(expected);
    }

    @Test
    void withoutTheFilesNothingCompetes() {
        assertThat(new RunQueue(root).runnablePerCore()).isZero();
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text);
    }
}
