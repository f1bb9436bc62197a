package io.slotkeeper.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class EmbeddedRedisTest {
    /** Uses a temporary directory, because other tests may be running the binary in the shared cache. */
    @Test
    void anExtractedBinaryIsUsedAgainAndADamagedOneReplaced(@TempDir Path cache) throws Exception {
        Path file = EmbeddedRedis.extract(cache);
        var before = Files.getLastModifiedTime(file);
        assertThat(EmbeddedRedis.extract(cache)).isEqualTo(file);
        assertThat(Files.getLastModifiedTime(file)).isEqualTo(before);
        Files.writeString(file, "half");
        assertThat(EmbeddedRedis.extract(cache))
                .isExecutable()
                .hasSameBinaryContentAs(RedisBinary.embedded().path());
    }
}
