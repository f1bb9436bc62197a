package io.slotkeeper.cli.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the zone from a file that another process writes, possibly shortly after this process has started. */
public final class ZoneFile {
    private static final Logger LOG = LoggerFactory.getLogger(ZoneFile.class);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Path file;
    private final Duration patience;
    private volatile boolean givenUp;
    private volatile Runnable giveUpStarted = () -> {};

    private ZoneFile(Path file, Duration patience) {
        this.file = file;
        this.patience = patience;
    }

    /**
     * Waits on a separate thread until the file is not empty, then starts the server.
     *
     * @param patience the timeout. After it, or if the server is stopped earlier, the server starts without a zone
     * @param start starts the server with the zone, which is empty if unknown
     */
    public static Starting waitFor(Path file, Duration patience, Function<String, Starting> start) {
        ZoneFile waiting = new ZoneFile(file, patience);
        CompletableFuture<Starting> begun = new CompletableFuture<>();
        Thread thread = new Thread(
                () -> {
                    Starting starting = start.apply(waiting.read());
                    waiting.giveUpStarted = starting.giveUp();
                    if (waiting.givenUp) {
                        starting.giveUp().run();
                    }
                    begun.complete(starting);
                },
                "zone-file");
        thread.setUncaughtExceptionHandler((failed, failure) -> begun.completeExceptionally(failure));
        thread.start();
        return new Starting(begun.thenCompose(Starting::part), waiting::giveUp);
    }

    private void giveUp() {
        givenUp = true;
        giveUpStarted.run();
    }

    private String read() {
        long end = System.nanoTime() + patience.toNanos();
        while (!givenUp && System.nanoTime() < end) {
            try {
                String zone = Files.readString(file).strip();
                if (!zone.isEmpty()) {
                    return zone;
                }
            } catch (IOException e) {
                LOG.debug("{} cannot be read yet", file, e);
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        LOG.warn("Zone file {} is missing or empty, so this node starts without a zone.", file);
        return "";
    }
}
