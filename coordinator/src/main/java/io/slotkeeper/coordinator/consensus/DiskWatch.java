package io.slotkeeper.coordinator.consensus;

import io.slotkeeper.coordinator.consensus.workaround.VoteFile;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Notices within a second that a disk is full: the log has its room in advance, and may notice nothing for days. Has a thread of its own. */
final class DiskWatch implements AutoCloseable {
    private static final long LOOK_MILLIS = 1000;

    private final Thread thread;

    /** @param full told once why nothing more can be written */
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
            // The coordinator ends.
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
