package io.slotkeeper.coordinator.consensus;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Brings to the disk what a loss of power would take back. Stateless; methods block. */
final class Fsync {
    private static final Logger LOG = LoggerFactory.getLogger(Fsync.class);

    private Fsync() {}

    /** All files below a directory, and their names. */
    static void tree(Path root) throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            for (Path path : all.toList()) {
                if (Files.isDirectory(path)) {
                    names(path);
                } else {
                    force(path);
                }
            }
        }
    }

    /** The names in a directory, where the file system can do that: some network file systems refuse. */
    static void names(Path directory) {
        try {
            force(directory);
        } catch (IOException e) {
            LOG.debug("{} cannot be flushed: {}", directory, e.toString());
        }
    }

    private static void force(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }
}
