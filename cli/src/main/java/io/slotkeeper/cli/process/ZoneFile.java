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

    private ZoneFile() {}

    /**
     * Waits on a separate thread until the file is not empty, then starts the server.
     *
     * @param timeout the timeout. After it, or if the server is stopped earlier, the server starts without a zone
     * @param start starts the server with the zone, which is empty if unknown
     */
    public static StartingServer waitFor(Path file, Duration timeout, Function<String, StartingServer> start) {
        CompletableFuture<Void> cancelled = new CompletableFuture<>();
        CompletableFuture<StartingServer> started = CompletableFuture.supplyAsync(
                () -> start.apply(read(file, timeout, cancelled)),
                Thread.ofPlatform().name("zone-file")::start);
        var _ = started.thenAcceptBoth(
                cancelled, (starting, _) -> starting.cancelWait().run());
        return new StartingServer(started.thenCompose(StartingServer::server), () -> cancelled.complete(null));
    }

    private static String read(Path file, Duration timeout, CompletableFuture<Void> cancelled) {
        long end = System.nanoTime() + timeout.toNanos();
        while (!cancelled.isDone() && System.nanoTime() < end) {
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
