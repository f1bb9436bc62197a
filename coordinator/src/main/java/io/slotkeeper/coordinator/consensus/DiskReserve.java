package io.slotkeeper.coordinator.consensus;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file that reserves disk space in the data directory. The file is deleted when the disk is full, so that the log has
 * space for its final writes.
 */
final class DiskReserve {
    static final String FILE = "spare";

    private static final Logger LOG = LoggerFactory.getLogger(DiskReserve.class);
    private static final int BYTES = 64 << 10;

    private final Path file;

    private DiskReserve(Path file) {
        this.file = file;
    }

    /**
     * Reserves the space.
     *
     * @throws DataDirectoryException if the disk has no free space beyond the reserve
     */
    static DiskReserve allocate(Path directory) {
        DiskReserve reserve = new DiskReserve(directory.resolve(FILE));
        try {
            fill(reserve.file);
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
     * Checks that the disk has free space. The reported usable space excludes blocks reserved for root, so a low value
     * is verified with a test write.
     */
    void requireFreeSpace() throws IOException {
        if (file.getParent().toFile().getUsableSpace() < BYTES) {
            Path trial = file.resolveSibling(FILE + ".trial");
            try {
                fill(trial);
            } finally {
                Files.deleteIfExists(trial);
            }
        }
    }

    private static void fill(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            ByteBuffer zeros = ByteBuffer.allocate(BYTES);
            while (zeros.hasRemaining()) {
                channel.write(zeros);
            }
            channel.force(true);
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
