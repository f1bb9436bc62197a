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
    private static final long LOOK_MILLIS = 1000;

    private final Thread thread;

    /**
     * Creates the watch without starting it.
     *
     * @param full called once with the cause when the disk can no longer be written
     */
    DiskWatch(SpareRoom room, VoteFile vote, Consumer<IOException> full) {
        thread = new Thread(() -> lookUntilFull(room, vote, full), "disk-watch");
        thread.setDaemon(true);
    }

    void open() {
        thread.start();
    }

    private static void lookUntilFull(SpareRoom room, VoteFile vote, Consumer<IOException> full) {
        try {
            while (true) {
                TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
                room.requireMore();
                vote.requireWhole();
            }
        } catch (IOException e) {
            if (!Thread.currentThread().isInterrupted()) {
                full.accept(e);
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
