package io.slotkeeper.transfer.backup;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.transfer.storage.Folder;
import io.slotkeeper.transfer.storage.LocalFolder;
import io.slotkeeper.transfer.storage.Storage;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.ProviderNotFoundException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipException;

/**
 * Opens the location that a user names as a backup: a folder, the newest backup of a series, an archive, a pipe, or RDB
 * files. The result is valid until the opener is closed.
 */
public final class BackupOpener implements Closeable {
    /** The location that means standard input. */
    public static final String STANDARD_INPUT = "-";

    private final Storage storage;
    private final InputStream standardInput;
    private final Consumer<Catalog> choice;
    private final Deque<Closeable> resources = new ArrayDeque<>();

    /**
     * Piped input is copied to the storage's buffer directory, because a restore reads its input twice.
     *
     * @param choice receives a series before its newest backup is opened, and may throw to refuse that
     */
    public BackupOpener(Storage storage, InputStream standardInput, Consumer<Catalog> choice) {
        this.storage = storage;
        this.standardInput = standardInput;
        this.choice = choice;
    }

    /**
     * Opens one backup, or any number of RDB files.
     *
     * @param group chooses the group, or the cluster, if a folder holds the series of several; not called otherwise
     * @throws CommandFailure if a location does not exist or holds something else
     */
    public BackupSource open(List<String> locations, Supplier<Optional<String>> group) throws IOException {
        Map<Manifest.Dump, Folder> rdbs = new LinkedHashMap<>();
        for (String location : locations) {
            String label = location.equals(STANDARD_INPUT) ? "standard input" : location;
            Optional<Storage.StoredFile> file = file(location);
            if (file.isPresent() && FileKind.of(file.get()) == FileKind.RDB) {
                rdbs.put(
                        Manifest.Dump.ofFile(
                                label, file.get().name(), file.get().bytes()),
                        file.get().folder());
                continue;
            }
            BackupSource backup = file.isPresent() ? openFile(file.get(), label) : openFolder(location, group);
            if (locations.size() > 1) {
                throw new CommandFailure(
                        ExitCode.USAGE, label + " is a backup. Name one backup, or any number of RDB files.");
            }
            return backup;
        }
        List<Manifest.Dump> dumps = List.copyOf(rdbs.keySet());
        return new BackupSource(
                dumps.stream().map(Manifest.Dump::shard).collect(Collectors.joining(", ")),
                Manifest.ofRdbs(dumps),
                rdbs::get);
    }

    private Optional<Storage.StoredFile> file(String location) throws IOException {
        if (location.equals(STANDARD_INPUT)) {
            return Optional.of(storage.file(buffer(standardInput)));
        }
        Optional<Path> path = storage.path(location);
        if (path.isPresent() && storage.watchdog().call(location, () -> isPipe(path.get()))) {
            try (InputStream pipe = Files.newInputStream(path.get())) {
                return Optional.of(storage.file(buffer(pipe)));
            }
        }
        return storage.file(location);
    }

    private static boolean isPipe(Path path) {
        return Files.exists(path) && !Files.isDirectory(path) && !Files.isRegularFile(path);
    }

    private Path buffer(InputStream in) throws IOException {
        Path bufferDirectory = storage.bufferDirectory();
        try {
            Path copy = Files.createTempFile(bufferDirectory, "slotkeeper-restore", ".tmp");
            // Covers SIGINT and SIGTERM.
            copy.toFile().deleteOnExit();
            resources.push(() -> Files.deleteIfExists(copy));
            try (OutputStream out = Files.newOutputStream(copy)) {
                in.transferTo(out);
            }
            return copy;
        } catch (IOException e) {
            throw new IOException(
                    "the input could not be copied to " + bufferDirectory + " (--buffer chooses another directory): "
                            + e,
                    e);
        }
    }

    private BackupSource openFile(Storage.StoredFile file, String label) throws IOException {
        if (file.name().equals(Manifest.NAME)) {
            return openBackup(file.folder(), file.folder().toString());
        }
        switch (FileKind.of(file)) {
            case AOF -> throw aof(label);
            case COMPRESSED -> throw failure(label + " is compressed. Decompress it into `slotkeeper restore -`.");
            case RDB, OTHER ->
                throw failure(
                        label + (file.bytes() == 0 ? " is empty." : " is neither an RDB file nor a backup archive."));
            case ZIP -> {}
        }
        try {
            FileSystem archive = FileSystems.newFileSystem(localCopy(file));
            resources.push(archive);
            return openBackup(new LocalFolder(archive.getPath("/")), label);
        } catch (ZipException | ProviderNotFoundException e) {
            throw new CommandFailure(ExitCode.FAILED, label + " is a truncated or damaged archive.", e);
        }
    }

    private Path localCopy(Storage.StoredFile file) throws IOException {
        if (file.localPath().isPresent()) {
            return file.localPath().get();
        }
        try (InputStream in = file.open()) {
            return buffer(in);
        }
    }

    private BackupSource openFolder(String location, Supplier<Optional<String>> group) throws IOException {
        Folder folder = storage.folder(location);
        Folder.Listing listing = folder.list();
        if (listing.isEmpty()) {
            throw new CommandFailure(ExitCode.USAGE, location + " does not exist or is empty.");
        }
        if (listing.files().containsKey(Manifest.NAME)) {
            return openBackup(folder, location);
        }
        Optional<BackupSeries> series = series(folder, group);
        Optional<Folder> newest = series.isPresent() ? newest(series.get()) : Optional.empty();
        if (newest.isEmpty()
                && (listing.folders().contains("appendonlydir")
                        || listing.files().keySet().stream().anyMatch(name -> name.endsWith(".aof")))) {
            throw aof(location);
        }
        return openBackup(newest.orElse(folder), newest.map(Folder::toString).orElse(location));
    }

    private Optional<Folder> newest(BackupSeries series) throws IOException {
        Catalog catalog = series.catalog(DropRule.DEFAULT);
        Optional<Folder> newest =
                catalog.entries().stream().map(entry -> entry.backup().folder()).findFirst();
        newest.ifPresent(found -> choice.accept(catalog));
        return newest;
    }

    private static Optional<BackupSeries> series(Folder folder, Supplier<Optional<String>> group) throws IOException {
        List<BackupSeries> all = BackupSeries.allIn(folder);
        if (all.size() < 2) {
            return all.stream().findFirst();
        }
        Optional<String> wanted = group.get();
        for (BackupSeries series : all) {
            if (series.group().equals(wanted)) {
                return Optional.of(series);
            }
        }
        String owners = all.stream()
                .map(series -> series.group().map(name -> "group " + name).orElse("a cluster"))
                .sorted()
                .collect(Collectors.joining(", "));
        throw new CommandFailure(
                ExitCode.USAGE,
                folder + " holds backups of " + owners
                        + wanted.map(name -> ", but none of group " + name).orElse("")
                        + ". Name the subfolder of one backup.");
    }

    private static BackupSource openBackup(Folder folder, String label) throws IOException {
        byte[] json;
        try (InputStream in = folder.read(Manifest.NAME)) {
            json = in.readAllBytes();
        } catch (NoSuchFileException e) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    label + " holds no complete backup: it has no " + Manifest.NAME
                            + ". Use an earlier backup, or name the RDB files.",
                    e);
        }
        try {
            Manifest manifest = Manifest.parse(json);
            if (!manifest.hasKnownFormat()) {
                throw failure(label + " is a backup of format " + manifest.format() + ", and this release reads format "
                        + Manifest.FORMAT + " and " + Manifest.GROUP_FORMAT
                        + ". Restore it with the release that wrote it, or a later one.");
            }
            manifest.requireConsistent();
            return new BackupSource(label, manifest, dump -> folder);
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.FAILED, "The manifest of " + label + " is damaged: " + e.getMessage() + ".", e);
        }
    }

    private static CommandFailure aof(String label) {
        return failure(label + " holds an append-only file (AOF). " + BackupSource.AOF_ADVICE + ".");
    }

    private static CommandFailure failure(String message) {
        return new CommandFailure(ExitCode.FAILED, message);
    }

    @Override
    public void close() throws IOException {
        while (!resources.isEmpty()) {
            resources.pop().close();
        }
    }

    /** The type of a file, detected from its first bytes. */
    private enum FileKind {
        RDB("(REDIS[0-9]{4}|VALKEY[0-9]{3}).*"),
        ZIP("PK\\x03\\x04.*"),
        /** Commands, a timestamp annotation, or the manifest of a multi-part AOF. */
        AOF("(\\*[0-9]+\r\n|#TS:|file \\S+ seq ).*"),
        /** gzip, zstd, xz or bzip2. */
        COMPRESSED("(\\x1f\\x8b|\\x28\\xb5\\x2f\\xfd|\\xfd7zXZ|BZh).*"),
        OTHER(".*");

        private static final int HEAD_BYTES = 300;

        private final Pattern head;

        FileKind(String head) {
            this.head = Pattern.compile(head, Pattern.DOTALL);
        }

        static FileKind of(Storage.StoredFile file) throws IOException {
            try (InputStream in = file.open()) {
                String head = new String(in.readNBytes(HEAD_BYTES), StandardCharsets.ISO_8859_1);
                return Stream.of(values())
                        .filter(kind -> kind.head.matcher(head).matches())
                        .findFirst()
                        .orElse(OTHER);
            }
        }
    }
}
