package io.slotkeeper.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class LogWriterTest {
    private static final int LINES = 3000;

    @Test
    @Timeout(20)
    void aStuckReaderBlocksNoThreadAndEveryLineIsWrittenOrCounted() throws InterruptedException {
        LoggerContext logs = new LoggerContext();
        CompletableFuture<Void> reading = new CompletableFuture<>();
        BlockingQueue<String> read = new LinkedBlockingQueue<>();
        LogWriter writer = new LogWriter(LogLine.encoder(logs), line -> {
            reading.join();
            read.add(new String(line, StandardCharsets.UTF_8));
        });

        for (int i = 0; i < LINES; i++) {
            LoggingEvent event =
                    new LoggingEvent("", logs.getLogger("test"), Level.ERROR, i + " " + "x".repeat(1000), null, null);
            event.setMDCPropertyMap(Map.of());
            writer.append(event);
        }
        reading.complete(null);

        int written = 0;
        String line = read.take();
        while (!line.startsWith("Dropped")) {
            assertThat(line).contains(" - " + written++ + " x");
            line = read.take();
        }
        assertThat(line).startsWith("Dropped " + (LINES - written) + " log lines");
    }
}
