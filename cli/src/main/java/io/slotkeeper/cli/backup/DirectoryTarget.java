package io.slotkeeper.cli.backup;

import io.slotkeeper.cli.CommandFailure;
import io.slotkeeper.cli.ExitCode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;

/**
 * A directory with one file for each shard, which a server of its own can read too, and the manifest. Only its owner may look into it. What
 * an earlier, unfinished backup has left there is replaced.
 */
public final class DirectoryTarget implements BackupTarget {
    /** Is there until the manifest is. */
    static final String UNFINISHED = "unfinished";

    private static final String SUFFIX = ".rdb";

    private final Path directory;

    /**
     * Makes the directory.
     *
     * @throws CommandFailure if it holds anything else, or cannot be written to
     */
    public DirectoryTarget(Path directory) {
        this.directory = directory;
        try {
            Files.createDirectories(directory);
            if (Files.exists(directory.resolve(Manifest.NAME))) {
                throw refused("a backup already");
            }
            if (!Files.exists(directory.resolve(UNFINISHED)) && !files().isEmpty()) {
                throw refused("other files");
            }
            if (directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
            }
            Files.write(directory.resolve(UNFINISHED), new byte[0]);
            for (Path old : files()) {
                if (old.toString().endsWith(SUFFIX)) {
                    Files.delete(old);
                }
            }
        } catch (FileAlreadyExistsException e) {
            throw new CommandFailure(ExitCode.USAGE, directory + " is a file; name a directory.", e);
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.FAILED, "The backup cannot be written to " + directory + ": " + e + ".", e);
        }
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }

    private CommandFailure refused(String what) {
        return new CommandFailure(
                ExitCode.USAGE,
                directory + " holds " + what + ". Name an empty directory, or one that is not there yet.");
    }

    @Override
    public Dump begin(String shard) throws IOException {
        String name = shard + SUFFIX;
        FileChannel file = FileChannel.open(
                directory.resolve(name),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE,
                StandardOpenOption.TRUNCATE_EXISTING);
        return new Dump() {
            @Override
            List<String> files() {
                return List.of(name);
            }

            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int from, int count) throws IOException {
                ByteBuffer left = ByteBuffer.wrap(bytes, from, count);
                while (left.hasRemaining()) {
                    file.write(left);
                }
            }

            @Override
            public void close() throws IOException {
                if (file.isOpen()) {
                    file.force(true);
                    file.close();
                }
            }
        };
    }

    @Override
    public void finish(Manifest manifest) throws IOException {
        Path partial = directory.resolve(Manifest.NAME + ".part");
        Files.write(partial, manifest.json().getBytes(StandardCharsets.UTF_8));
        force(partial);
        Files.move(partial, directory.resolve(Manifest.NAME), StandardCopyOption.ATOMIC_MOVE);
        Files.delete(directory.resolve(UNFINISHED));
        force(directory);
    }

    private static void force(Path path) throws IOException {
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ)) {
            file.force(true);
        }
    }

    @Override
    public void close() {
        // What is there stays: without a manifest it is no backup, and the next one replaces it.
    }
}
