package io.slotkeeper.agent.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemoryLimitTest {
    @ParameterizedTest
    @CsvSource({
        "0::/system.slice/redis.service, system.slice/memory.max, 4096, 4096",
        "0::/../other-container, memory.max, 4096, 4096",
        "4:memory:/docker/1, memory/memory.limit_in_bytes, 4096, 4096",
        "0::/, memory.max, max, " + Long.MAX_VALUE,
        "4:memory:/, memory/memory.limit_in_bytes, 9223372036854771712, " + Long.MAX_VALUE
    })
    void findsTheLimit(String membership, String file, String content, long expected, @TempDir Path root)
            throws IOException {
        Path limit = root.resolve("sys/fs/cgroup").resolve(file);
        Files.createDirectories(limit.getParent());
        Files.writeString(limit, content + "\n");

        assertThat(MemoryLimit.read(Files.writeString(root.resolve("cgroup"), membership), root))
                .isEqualTo(expected);
    }
}
