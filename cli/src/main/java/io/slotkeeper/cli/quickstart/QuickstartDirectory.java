package io.slotkeeper.cli.quickstart;

import io.slotkeeper.cli.config.ConfigFile;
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
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The data directory of a quickstart: {@code coordinator/ID}, {@code nodes/PORT}, {@code certs},
 * {@code quickstart.yaml} and the log. It is locked while open, so that two quickstarts never share it.
 */
final class QuickstartDirectory implements AutoCloseable {
    /**
     * Describes the cluster. Its layout cannot change later: the nodes address each other by port, and the Raft log stores the counts. The key
     * {@code formed} tells whether it has ever been writable. Until then, an interrupted start may have left incomplete files.
     */
    static final String MANIFEST = "quickstart.yaml";

    private static final String LOCK = "quickstart.lock";
    private static final Set<String> OWN_FILES = Set.of(LOCK, "slotkeeper.log", MANIFEST, MANIFEST + ".new");

    private final Path root;
    private final FileChannel lock;

    /** The manifest's numbers by their keys, which are also the names of their flags. */
    private final Map<String, Integer> layout = new LinkedHashMap<>();

    private final QuickstartSettings settings;
    private boolean formed;

    private QuickstartDirectory(QuickstartSettings settings, Path root, FileChannel lock) {
        this.settings = settings;
        this.root = root;
        this.lock = lock;
        layout.put("shards", settings.shards());
        layout.put("replicas", settings.replicas());
        layout.put("redis-port", settings.redisPort);
        layout.put("coordinators", settings.coordinators);
    }

    /**
     * Opens the configured directory, or creates a temporary one.
     *
     * @throws CommandFailure if the directory is not writable, is in use, or contains unrelated files, a different
     *     cluster or an incomplete one
     */
    static QuickstartDirectory open(QuickstartSettings settings) {
        Path root = settings.dataDir == null
                ? null
                : settings.dataDir.toAbsolutePath().normalize();
        try {
            root = root == null ? Files.createTempDirectory("slotkeeper-quickstart-") : Files.createDirectories(root);
            QuickstartDirectory directory = new QuickstartDirectory(settings, root, lock(root));
            try {
                directory.prepare();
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
        return settings.dataDir == null;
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
            if (!formed) {
                formed = true;
                writeManifest();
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
            if (isTemporary()) {
                RedisDirectory.deleteTree(root);
            }
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, errorMessage(root, e), e);
        } catch (UncheckedIOException e) {
            throw new CommandFailure(ExitCode.FAILED, errorMessage(root, e.getCause()), e);
        }
    }

    private void prepare() throws IOException {
        if (Files.exists(root.resolve(MANIFEST))) {
            readManifest();
            if (formed) {
                requireComplete();
            }
        } else {
            requireEmpty();
            writeManifest();
        }
    }

    private void writeManifest() throws IOException {
        StringBuilder text = new StringBuilder("# Written by slotkeeper quickstart: do not edit.\n");
        layout.forEach((key, number) -> text.append(key + ": " + number + "\n"));
        text.append("standalone: " + settings.standalone + "\nformed: " + formed + "\n");
        Path partial = Files.writeString(root.resolve(MANIFEST + ".new"), text);
        Files.move(partial, root.resolve(MANIFEST), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Reads the manifest, and checks that the requested cluster has the same layout. */
    private void readManifest() {
        Map<String, Integer> stored = new LinkedHashMap<>();
        boolean standalone;
        try {
            ConfigFile content = ConfigFile.read(root.resolve(MANIFEST));
            layout.keySet().forEach(key -> stored.put(key, Integer.parseInt(text(content, key))));
            // Release 0.2 did not write this key.
            standalone =
                    content.entries().containsKey("standalone") && Boolean.parseBoolean(text(content, "standalone"));
            formed = Boolean.parseBoolean(text(content, "formed"));
        } catch (IllegalArgumentException | CommandFailure e) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    root.resolve(MANIFEST) + " is damaged (" + e.getMessage()
                            + "): it must contain shards, replicas, redis-port,"
                            + " coordinators and formed. Restore it from a backup, or delete " + root
                            + " to start a new, empty cluster.",
                    e);
        }
        if (standalone != settings.standalone) {
            String advice = standalone
                    ? " holds a group without cluster mode. Start it with --standalone"
                    : " holds a cluster. Start it without --standalone";
            throw new CommandFailure(ExitCode.FAILED, root + advice + ", or choose another --data-dir.");
        }
        stored.forEach((key, number) -> {
            if (!number.equals(layout.get(key))) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        "--" + key + " is " + layout.get(key) + ", but the cluster in " + root + " was created with "
                                + number + ", which cannot be changed. Start it with --" + key + " " + number
                                + ", or choose another --data-dir.");
            }
        });
    }

    private static String text(ConfigFile content, String key) {
        ConfigFile.Entry entry = content.entries().get(key);
        if (entry == null) {
            throw new IllegalArgumentException("\"" + key + "\" is missing");
        }
        return entry.value();
    }

    private void requireEmpty() throws IOException {
        try (Stream<Path> files = Files.list(root)) {
            Optional<Path> unrelated = files.filter(
                            file -> !OWN_FILES.contains(file.getFileName().toString()))
                    .findFirst();
            if (unrelated.isPresent()) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        root + " contains " + unrelated.get().getFileName() + ", but no " + MANIFEST
                                + ", so it is not a complete quickstart data directory. Restore "
                                + MANIFEST + ", or choose an empty or new --data-dir.");
            }
        }
    }

    private void requireComplete() {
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
