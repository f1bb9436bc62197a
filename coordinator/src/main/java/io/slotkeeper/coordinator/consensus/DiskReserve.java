package io.slotkeeper.coordinator.consensus;

import io.slotkeeper.coordinator.consensus.workaround.VoteFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file that reserves disk space in the data directory. The file is deleted when the disk is full, so that the log has
 * space for its final writes.
 */
record DiskReserve(Path file) {
    static final String FILE = "spare";

    private static final Logger LOG = LoggerFactory.getLogger(DiskReserve.class);
    private static final int BYTES = 64 << 10;
    private static final long POLL_MILLIS = 1000;

    /**
     * Reserves the space.
     *
     * @throws DataDirectoryException if the disk has no free space beyond the reserve
     */
    static DiskReserve allocate(Path directory) {
        DiskReserve reserve = new DiskReserve(directory.resolve(FILE));
        try {
            Fsync.write(reserve.file, new byte[BYTES]);
            reserve.requireFreeSpace();
            return reserve;
        } catch (IOException e) {
            reserve.release();
            throw DataDirectoryException.unusable(
                    directory,
                    "its disk is full or failing (" + e.getMessage() + ")",
                    "free up disk space, then start the coordinator again",
                    e);
        }
    }

    /**
     * Detects a full disk within one second. The log preallocates its space, so it might not notice a full disk for days. Blocks until the
     * disk can no longer be written, or the thread is interrupted.
     *
     * @param onFull called once with the cause
     */
    void watch(VoteFile vote, Consumer<IOException> onFull) {
        try {
            while (true) {
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
                requireFreeSpace();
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

    /**
     * Checks that the disk has free space. The reported usable space excludes blocks reserved for root, so a low value
     * is verified with a test write.
     */
    private void requireFreeSpace() throws IOException {
        if (file.getParent().toFile().getUsableSpace() < BYTES) {
            Path trial = file.resolveSibling(FILE + ".trial");
            try {
                Fsync.write(trial, new byte[BYTES]);
            } finally {
                Files.deleteIfExists(trial);
            }
        }
    }

    /** Releases the reserved space. Idempotent and thread-safe. */
    void release() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            LOG.warn("Cannot delete {} to free up disk space: {}", file, e.getMessage());
        }
    }
}
