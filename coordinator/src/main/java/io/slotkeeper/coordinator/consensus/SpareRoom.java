package io.slotkeeper.coordinator.consensus;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file that takes room in a data directory, to be given up when the disk is full. Ratis writes the term and the vote to a new file
 * and moves that over the old one even when it could not write all of it: an empty one would keep the coordinator from ever
 * starting again. It needs a few hundred bytes for that, at any election. The log has its room in advance and may notice nothing for
 * days, so the disk is watched, by a thread of its own.
 */
final class SpareRoom implements AutoCloseable {
    static final String FILE = "spare";

    private static final Logger LOG = LoggerFactory.getLogger(SpareRoom.class);
    private static final int BYTES = 64 << 10;
    private static final long LOOK_MILLIS = 1000;

    private final Path file;
    private volatile Thread watch;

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

    /** Tells once why nothing more can be written, within a second. */
    void watch(Consumer<IOException> full) {
        watch = new Thread(() -> lookUntil(full), "spare-room");
        watch.setDaemon(true);
        watch.start();
    }

    private void lookUntil(Consumer<IOException> full) {
        try {
            while (true) {
                TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
                requireMore();
            }
        } catch (IOException e) {
            if (!Thread.currentThread().isInterrupted()) {
                full.accept(e);
            }
        } catch (InterruptedException e) {
            // The coordinator ends.
        }
    }

    /** What the file system says does not count what it keeps for root, so in doubt it is tried. */
    private void requireMore() throws IOException {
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

    /** Ends the watch; the file stays. */
    @Override
    public void close() {
        if (watch != null) {
            watch.interrupt();
        }
    }
}
