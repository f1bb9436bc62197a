package io.slotkeeper.coordinator.consensus;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Flushes files and directories to disk, so that they survive a power loss. Stateless; methods block. */
final class Fsync {
    static final String TEMPORARY_SUFFIX = ".tmp";

    private static final Logger LOG = LoggerFactory.getLogger(Fsync.class);

    private Fsync() {}

    /** Writes a file and flushes it. An existing file is overwritten in place, so that it keeps its disk space. */
    static void write(Path file, byte[] content) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            ByteBuffer rest = ByteBuffer.wrap(content);
            while (rest.hasRemaining()) {
                channel.write(rest);
            }
            channel.truncate(content.length).force(true);
        }
    }

    /** Replaces a file atomically: the new content is either complete and flushed, or absent. */
    static void replace(Path file, byte[] content) throws IOException {
        Path temporary = file.resolveSibling(file.getFileName() + TEMPORARY_SUFFIX);
        write(temporary, content);
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Flushes all files and directory entries below a directory. */
    static void tree(Path root) throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            for (Path path : all.toList()) {
                if (Files.isDirectory(path)) {
                    directory(path);
                } else {
                    force(path);
                }
            }
        }
    }

    /**
     * Flushes the entries of a directory. Failures are ignored, because some network file systems do not support this.
     */
    static void directory(Path directory) {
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
