package io.slotkeeper.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ZoneFileTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    @TempDir
    Path directory;

    private Path file;
    private final CompletableFuture<String> started = new CompletableFuture<>();

    @BeforeEach
    void createEmptyFile() throws IOException {
        file = Files.writeString(directory.resolve("zone"), "");
    }

    @Test
    void waitsUntilTheZoneIsWritten() throws Exception {
        StartingServer starting = ZoneFile.waitFor(file, LONG, this::start);
        assertThat(started).isNotDone();
        Files.writeString(file, "zone-a\n");
        assertThat(started.get(10, TimeUnit.SECONDS)).isEqualTo("zone-a");
        assertThat(starting.server().get(10, TimeUnit.SECONDS)).isNotNull();
    }

    @Test
    void startsWithoutAZoneAfterTheTimeout() throws Exception {
        ZoneFile.waitFor(directory.resolve("missing"), Duration.ofMillis(1), this::start);
        assertThat(started.get(10, TimeUnit.SECONDS)).isEmpty();
    }

    @Test
    void doesNotWaitWhenItIsStopped() throws Exception {
        StartingServer starting = ZoneFile.waitFor(file, LONG, this::start);
        starting.cancelWait().run();
        assertThat(started.get(10, TimeUnit.SECONDS)).isEmpty();
        assertThat(starting.server().get(10, TimeUnit.SECONDS)).isNotNull();
    }

    private StartingServer start(String zone) {
        started.complete(zone);
        return new StartingServer(
                CompletableFuture.completedFuture(() -> CompletableFuture.completedFuture(null)), () -> {});
    }
}
