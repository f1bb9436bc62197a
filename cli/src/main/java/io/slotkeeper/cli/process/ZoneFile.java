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
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Path file;
    private final Duration timeout;
    private volatile boolean cancelled;
    private volatile Runnable cancelStart = () -> {};

    private ZoneFile(Path file, Duration timeout) {
        this.file = file;
        this.timeout = timeout;
    }

    /**
     * Waits on a separate thread until the file is not empty, then starts the server.
     *
     * @param timeout the timeout. After it, or if the server is stopped earlier, the server starts without a zone
     * @param start starts the server with the zone, which is empty if unknown
     */
    public static StartingServer waitFor(Path file, Duration timeout, Function<String, StartingServer> start) {
        ZoneFile waiting = new ZoneFile(file, timeout);
        CompletableFuture<StartingServer> started = new CompletableFuture<>();
        Thread thread = new Thread(
                () -> {
                    StartingServer starting = start.apply(waiting.read());
                    waiting.cancelStart = starting.cancelWait();
                    if (waiting.cancelled) {
                        starting.cancelWait().run();
                    }
                    started.complete(starting);
                },
                "zone-file");
        thread.setUncaughtExceptionHandler((failed, failure) -> started.completeExceptionally(failure));
        thread.start();
        return new StartingServer(started.thenCompose(StartingServer::server), waiting::cancel);
    }

    private void cancel() {
        cancelled = true;
        cancelStart.run();
    }

    private String read() {
        long end = System.nanoTime() + timeout.toNanos();
        while (!cancelled && System.nanoTime() < end) {
            try {
                String zone = Files.readString(file).strip();
                if (!zone.isEmpty()) {
                    return zone;
                }
            } catch (IOException e) {
                LOG.debug("{} cannot be read yet", file, e);
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        LOG.warn("Zone file {} is missing or empty, so this node starts without a zone.", file);
        return "";
    }
}
