package io.slotkeeper.coordinator.consensus;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A file that takes room in a data directory, and is given up when the disk is full: what the log writes as it ends has room then. */
final class SpareRoom {
    static final String FILE = "spare";

    private static final Logger LOG = LoggerFactory.getLogger(SpareRoom.class);
    private static final int BYTES = 64 << 10;

    private final Path file;

    private SpareRoom(Path file) {
        this.file = file;
    }

    /**
     * Takes the room.
     *
     * @throws DataDirectoryException unless there is some beside it
     */
    static SpareRoom take(Path directory) {
        SpareRoom room = new SpareRoom(directory.resolve(FILE));
        try {
            fill(room.file);
            room.requireMore();
            return room;
        } catch (IOException e) {
            room.giveUp();
            throw DataDirectoryException.unusable(
                    directory,
                    "its disk is full, or fails (" + e.getMessage() + ")",
                    "make room there, then start again",
                    e);
        }
    }

    /** What the file system says does not count what it keeps for root, so in doubt it is tried. */
    void requireMore() throws IOException {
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

    /** Gives it up. May be repeated, by any thread. */
    void giveUp() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            LOG.warn("{} cannot be deleted to make room: {}", file, e.getMessage());
        }
    }
}
