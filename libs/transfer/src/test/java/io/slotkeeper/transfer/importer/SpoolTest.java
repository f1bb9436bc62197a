package io.slotkeeper.transfer.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpoolTest {
    /** Large enough to need a second file. */
    private static final int LARGE_BYTES = 70 << 20;

    @TempDir
    Path directory;

    @Test
    void returnsAllBytesInOrderAndLeavesNoFile() throws IOException {
        byte[] chunk = new byte[1 << 20];
        new Random(1).nextBytes(chunk);
        try (Spool spool = new Spool(directory)) {
            OutputStream out = spool.output();
            for (int i = 0; i < LARGE_BYTES / chunk.length; i++) {
                out.write(chunk);
            }
            assertThat(spool.unreadBytes()).isEqualTo(LARGE_BYTES);
            try (Stream<Path> files = Files.list(directory)) {
                assertThat(files).as("files that a killed process would leave").isEmpty();
            }
            CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> spool.end(null));
            try (InputStream in = spool.input()) {
                for (int i = 0; i < LARGE_BYTES / chunk.length; i++) {
                    assertThat(in.readNBytes(chunk.length)).isEqualTo(chunk);
                }
                assertThat(in.read()).isEqualTo(-1);
            }
            writer.join();
        }
    }

    @Test
    void reportsAFailureAfterTheLastByte() throws IOException {
        try (Spool spool = new Spool(directory)) {
            try (OutputStream out = spool.output()) {
                out.write(7);
            }
            assertThat(spool.take(new byte[9], 0, 0, 0)).as("not the end yet").isZero();
            spool.end(new IOException("the connection is broken"));
            assertThat(spool.take(new byte[9], 0, 9, 0)).isEqualTo(1);
            assertThatThrownBy(() -> spool.take(new byte[9], 0, 9, 0)).hasMessage("the connection is broken");
        }
    }

    @Test
    void waitsNoLongerThanTheTimeout() throws IOException {
        try (Spool spool = new Spool(directory)) {
            assertThat(spool.take(new byte[9], 0, 9, 1)).isZero();
        }
    }

    @Test
    void namesTheDirectoryThatCannotBeWritten() throws IOException {
        try (Spool spool = new Spool(directory.resolve("missing"))) {
            assertThatThrownBy(() -> spool.output().write(7)).hasMessageContaining("missing", "--buffer");
        }
    }
}
