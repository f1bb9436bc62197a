package io.slotkeeper.cli.quickstart;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.local.RedisDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The data directory of a quickstart: {@code coordinator/ID}, {@code nodes/PORT}, {@code certs},
 * {@code quickstart.yaml} and the log. It is locked while open, so that two quickstarts never share it.
 */
final class QuickstartDirectory implements AutoCloseable {
    private static final String LOCK = "quickstart.lock";
    private static final Set<String> OWN_FILES =
            Set.of(LOCK, "slotkeeper.log", QuickstartManifest.FILE, QuickstartManifest.FILE + ".new");

    private final Path root;
    private final boolean temporary;
    private final FileChannel lock;

    private QuickstartDirectory(Path root, boolean temporary, FileChannel lock) {
        this.root = root;
        this.temporary = temporary;
        this.lock = lock;
    }

    /**
     * Opens the configured directory, or creates a temporary one.
     *
     * @throws CommandFailure if the directory is not writable, is in use, or contains unrelated files, a different
     *     cluster or an incomplete one
     */
    static QuickstartDirectory open(QuickstartSettings settings) {
        Optional<Path> requested = Optional.ofNullable(settings.dataDir)
                .map(dir -> dir.toAbsolutePath().normalize());
        Path root = requested.orElse(null);
        try {
            root = requested.isPresent()
                    ? Files.createDirectories(requested.get())
                    : Files.createTempDirectory("slotkeeper-quickstart-");
            QuickstartDirectory directory = new QuickstartDirectory(root, requested.isEmpty(), lock(root));
            try {
                directory.prepare(settings);
                return directory;
            } catch (CommandFailure | IOException e) {
                directory.close();
                throw e;
            }
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, errorMessage(root, e), e);
        }
    }

    /** Returns the top-level directory. */
    Path root() {
        return root;
    }

    /** Returns whether the directory is deleted on close. */
    boolean isTemporary() {
        return temporary;
    }

    /** Returns the directory for a coordinator's Raft log and snapshots. */
    Path coordinator(String id) {
        return root.resolve("coordinator").resolve(id);
    }

    /** Returns the directory for the certificates of agents and coordinators. */
    Path certificates() {
        return root.resolve("certs");
    }

    /** Returns the directory of a Redis node. */
    Path node(int port) {
        return root.resolve("nodes").resolve(Integer.toString(port));
    }

    /** Records that the cluster is formed. Later starts then require all of its files. */
    void markFormed() {
        try {
            QuickstartManifest manifest = QuickstartManifest.read(root);
            if (!manifest.formed()) {
                manifest.asFormed().write(root);
            }
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, errorMessage(root, e), e);
        }
    }

    /** Unlocks the directory, and deletes it if it is temporary. */
    @Override
    public void close() {
        try {
            lock.close();
            if (temporary) {
                RedisDirectory.deleteTree(root);
            }
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, errorMessage(root, e), e);
        } catch (UncheckedIOException e) {
            throw new CommandFailure(ExitCode.FAILED, errorMessage(root, e.getCause()), e);
        }
    }

    private void prepare(QuickstartSettings settings) throws IOException {
        QuickstartManifest requested = new QuickstartManifest(
                settings.shards(),
                settings.replicas(),
                settings.redisPort,
                settings.coordinators,
                settings.standalone,
                false);
        if (Files.exists(root.resolve(QuickstartManifest.FILE))) {
            QuickstartManifest stored = QuickstartManifest.read(root);
            stored.requireSame(requested, root);
            if (stored.formed()) {
                requireComplete(settings);
            }
            return;
        }
        requireEmpty();
        requested.write(root);
    }

    private void requireEmpty() throws IOException {
        try (Stream<Path> files = Files.list(root)) {
            Optional<Path> unrelated = files.filter(
                            file -> !OWN_FILES.contains(file.getFileName().toString()))
                    .findFirst();
            if (unrelated.isPresent()) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        root + " contains " + unrelated.get().getFileName() + ", but no " + QuickstartManifest.FILE
                                + ", so it is not a complete quickstart data directory. Restore "
                                + QuickstartManifest.FILE + ", or choose an empty or new --data-dir.");
            }
        }
    }

    private void requireComplete(QuickstartSettings settings) {
        for (int i = 1; i <= settings.coordinators; i++) {
            requireContent(coordinator("c" + i), "the Raft log of coordinator c" + i);
        }
        if (settings.standalone) {
            // A standalone server has no state besides its data, which a replica can replace.
            return;
        }
        settings.members()
                .forEach(member -> requireContent(
                        node(member.port()).resolve("nodes.conf"), "the cluster state of node " + member.agent()));
    }

    private void requireContent(Path path, String description) {
        if (isEmpty(path)) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    path + " is missing or empty. It holds " + description
                            + ", and the other files of the cluster still exist. Restore it from a backup, or delete "
                            + root + " to start a new, empty cluster.");
        }
    }

    private static boolean isEmpty(Path path) {
        try {
            if (!Files.isDirectory(path)) {
                return !Files.isRegularFile(path) || Files.size(path) == 0;
            }
            try (Stream<Path> files = Files.list(path)) {
                return files.findAny().isEmpty();
            }
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, errorMessage(path, e), e);
        }
    }

    private static FileChannel lock(Path root) throws IOException {
        FileChannel channel = FileChannel.open(root.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (tryLock(channel) == null) {
            channel.close();
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "Another quickstart is using " + root + ". Stop it, or choose another --data-dir.");
        }
        return channel;
    }

    private static FileLock tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock();
        } catch (OverlappingFileLockException e) {
            // This process already holds the lock. Treat that like a lock held by another process.
            return null;
        }
    }

    private static String errorMessage(Path path, IOException failure) {
        String subject = path == null ? "A temporary directory" : "The data directory " + path;
        String advice = path == null ? "Check java.io.tmpdir, or specify --data-dir." : "Choose another --data-dir.";
        if (failure instanceof AccessDeniedException denied) {
            return subject + " cannot be used: no permission for " + denied.getFile()
                    + ", which this user must be able to read and write. Change its permissions or owner. " + advice;
        }
        if (failure instanceof FileAlreadyExistsException) {
            return subject + " is a file, not a directory. " + advice;
        }
        return subject + " cannot be used: " + failure + ". " + advice;
    }
}
