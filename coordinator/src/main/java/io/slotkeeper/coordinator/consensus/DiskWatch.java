package io.slotkeeper.coordinator.consensus;

import io.slotkeeper.coordinator.consensus.workaround.VoteFile;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Detects a full disk within one second. The log preallocates its space, so it might not notice a full disk for days.
 * Runs on a dedicated thread.
 */
final class DiskWatch implements AutoCloseable {
    private static final long POLL_MILLIS = 1000;

    private final Thread thread;

    /**
     * Creates the watch without starting it.
     *
     * @param onFull called once with the cause when the disk can no longer be written
     */
    DiskWatch(DiskReserve reserve, VoteFile vote, Consumer<IOException> onFull) {
        thread = new Thread(() -> pollUntilFull(reserve, vote, onFull), "disk-watch");
        thread.setDaemon(true);
    }

    void start() {
        thread.start();
    }

    private static void pollUntilFull(DiskReserve reserve, VoteFile vote, Consumer<IOException> onFull) {
        try {
            while (true) {
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
                reserve.requireFreeSpace();
                vote.requireNotEmpty();
            }
        } catch (IOException e) {
            if (!Thread.currentThread().isInterrupted()) {
                onFull.accept(e);
            }
        } catch (InterruptedException e) {
            // The coordinator is shutting down.
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
