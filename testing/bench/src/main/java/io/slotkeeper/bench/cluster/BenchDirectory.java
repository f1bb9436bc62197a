package io.slotkeeper.bench.cluster;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;

/**
 * A temporary directory that is deleted with its contents on close, even while processes that use it are still exiting.
 */
public final class BenchDirectory implements AutoCloseable {
    private static final int ATTEMPTS = 5;

    private final Path path;

    private BenchDirectory(Path path) {
        this.path = path;
    }

    /** Creates the directory. */
    public static BenchDirectory create() {
        try {
            return new BenchDirectory(Files.createTempDirectory("slotkeeper-bench"));
        } catch (IOException e) {
            throw new BenchFailure("Cannot create a temporary directory: " + e.getMessage(), e);
        }
    }

    /** Returns the directory's path. */
    public Path path() {
        return path;
    }

    @Override
    public void close() {
        for (int attempt = 1; Files.exists(path); attempt++) {
            try {
                Files.walkFileTree(path, new Deletion());
            } catch (IOException e) {
                // A process that is exiting may add a file during the walk.
                if (attempt == ATTEMPTS) {
                    throw new BenchFailure(path + " cannot be deleted: " + e.getMessage(), e);
                }
            }
        }
    }

    private static final class Deletion extends SimpleFileVisitor<Path> {
        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
            Files.deleteIfExists(file);
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
            if (failure instanceof NoSuchFileException) {
                return FileVisitResult.CONTINUE;
            }
            throw failure;
        }

        @Override
        public FileVisitResult postVisitDirectory(Path directory, IOException failure) throws IOException {
            Files.deleteIfExists(directory);
            return FileVisitResult.CONTINUE;
        }
    }
}
