package io.slotkeeper.simulation.comparison;

import io.slotkeeper.local.RedisDirectory;
import io.slotkeeper.testkit.RedisServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/** The RDB and AOF files of a server, and one backup of them. */
final class DataFiles {
    private final Path directory;
    private final Path copy;

    DataFiles(Path directory) {
        this.directory = directory;
        this.copy = directory.resolveSibling(directory.getFileName() + "-copy");
    }

    void backUp() {
        try {
            if (Files.exists(copy)) {
                RedisDirectory.deleteTree(copy);
            }
            copyData(directory, copy);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot back up the data in " + directory, e);
        }
    }

    /** Replaces the files with the backup. Without a backup, this only deletes the files. */
    void restore() {
        clear();
        try {
            if (Files.exists(copy)) {
                copyData(copy, directory);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot restore the data from " + copy, e);
        }
    }

    void clear() {
        RedisServer.deleteData(directory);
    }

    private static void copyData(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        for (Path root : RedisServer.data(from)) {
            for (Path file : tree(root)) {
                Path target = to.resolve(from.relativize(file));
                if (Files.isDirectory(file)) {
                    Files.createDirectories(target);
                } else {
                    Files.copy(file, target, StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
    }

    private static List<Path> tree(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.toList();
        }
    }
}
