package io.slotkeeper.transfer.storage;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A directory. Backups hold data and password hashes, so only the owner can read what this class creates. Every step is
 * passed to the {@link Watchdog}, because a network file system can hang.
 */
public record LocalFolder(Path directory, Watchdog watchdog) implements Folder {
    /** A file is synced in steps of this size, so that no single sync takes long enough to look like a hang. */
    private static final long SYNC_BYTES = 1L << 30;

    private static final Logger LOG = LoggerFactory.getLogger(LocalFolder.class);

    private static final Watchdog UNSUPERVISED = new Watchdog(Duration.ZERO, message -> {});

    /** Returns a folder whose steps have no timeout, such as one inside an archive. */
    public LocalFolder(Path directory) {
        this(directory, UNSUPERVISED);
    }

    @Override
    public Folder child(String name) {
        return new LocalFolder(directory.resolve(name), watchdog);
    }

    @Override
    public Listing list() throws IOException {
        return watchdog.call(this, this::readEntries);
    }

    private Listing readEntries() throws IOException {
        Listing listing = new Listing(new TreeMap<>(), new TreeSet<>());
        if (Files.notExists(directory)) {
            return listing;
        }
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path entry : entries.toList()) {
                String name = entry.getFileName().toString();
                if (Files.isDirectory(entry)) {
                    listing.folders().add(name);
                } else {
                    listing.files().put(name, size(entry));
                }
            }
        }
        return listing;
    }

    private static long size(Path file) throws IOException {
        try {
            return Files.size(file);
        } catch (NoSuchFileException e) {
            // A dangling link, or a file that another backup has just deleted.
            return 0;
        }
    }

    @Override
    public InputStream read(String name) throws IOException {
        InputStream in = watchdog.call(this, () -> Files.newInputStream(directory.resolve(name)));
        return new BulkInput() {
            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                return watchdog.call(directory, () -> in.read(bytes, offset, length));
            }

            @Override
            public void close() throws IOException {
                watchdog.run(directory, in::close);
            }
        };
    }

    @Override
    public void write(String name, byte[] content) throws IOException {
        String partial = name + ".part";
        try (Upload file = create(partial, content.length)) {
            file.write(content);
            file.commit();
        }
        watchdog.run(this, () -> {
            Files.move(directory.resolve(partial), directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
            try (FileChannel entries = FileChannel.open(directory, StandardOpenOption.READ)) {
                entries.force(true);
            }
        });
    }

    @Override
    public Upload create(String name, long expectedBytes) throws IOException {
        // A new file, so that a writer that is still finishing an abandoned attempt cannot touch it.
        delete(name);
        FileChannel file = watchdog.call(this, () -> openForWriting(name, StandardOpenOption.CREATE_NEW));
        return new Upload() {
            private long unsynced;

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                ByteBuffer remaining = ByteBuffer.wrap(bytes, offset, length);
                while (remaining.hasRemaining()) {
                    watchdog.call(directory, () -> file.write(remaining));
                }
                unsynced += length;
                if (unsynced >= SYNC_BYTES) {
                    watchdog.run(directory, () -> file.force(false));
                    unsynced = 0;
                }
            }

            @Override
            public void commit() throws IOException {
                watchdog.run(directory, () -> file.force(true));
            }

            @Override
            public void close() throws IOException {
                watchdog.run(directory, file::close);
            }
        };
    }

    private FileChannel openForWriting(String name, StandardOpenOption creation) throws IOException {
        FileAttribute<?>[] attributes = isPosix()
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
                }
                : new FileAttribute<?>[0];
        return FileChannel.open(directory.resolve(name), Set.of(creation, StandardOpenOption.WRITE), attributes);
    }

    private boolean isPosix() {
        return directory.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    @Override
    public void delete(String name) throws IOException {
        watchdog.call(this, () -> Files.deleteIfExists(directory.resolve(name)));
    }

    @Override
    public void abortUploads() {
        // Partial files are ordinary files here.
    }

    @Override
    public void removeIfEmpty() throws IOException {
        try {
            watchdog.call(this, () -> Files.deleteIfExists(directory));
        } catch (DirectoryNotEmptyException e) {
            LOG.debug("{} is kept because it has other contents", directory, e);
        }
    }

    /** Locks the marker. The operating system releases the lock when the process dies. */
    @Override
    public Claim claim(String marker) throws IOException {
        return watchdog.call(this, () -> lock(marker));
    }

    private Claim lock(String marker) throws IOException {
        Files.createDirectories(directory);
        restrictToOwner();
        FileChannel file = openForWriting(marker, StandardOpenOption.CREATE);
        if (tryLock(file) == ClaimState.HELD) {
            file.close();
            throw new IOException("another backup is writing to it");
        }
        return new Claim() {
            @Override
            public void requireHeld() throws IOException {
                if (!watchdog.call(directory, () -> Files.exists(directory.resolve(marker)))) {
                    throw new IOException("another process has removed the files in " + directory);
                }
            }

            @Override
            public void close() throws IOException {
                watchdog.run(directory, file::close);
            }
        };
    }

    /** Network file systems and other owners' directories may refuse this. The files have their own permissions. */
    private void restrictToOwner() {
        try {
            if (isPosix()) {
                Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
            }
        } catch (IOException e) {
            LOG.debug("{} keeps its permissions", directory, e);
        }
    }

    @Override
    public boolean hasLocks() {
        return true;
    }

    @Override
    public ClaimState claimState(String marker) throws IOException {
        return watchdog.call(this, () -> {
            try (FileChannel file = FileChannel.open(directory.resolve(marker), StandardOpenOption.WRITE)) {
                return tryLock(file);
            } catch (NoSuchFileException e) {
                // Its owner has completed the backup since the marker was listed.
                return ClaimState.HELD;
            }
        });
    }

    /** Returns the state before the attempt. A lock that was acquired lasts until the channel is closed. */
    private ClaimState tryLock(FileChannel file) {
        try {
            return file.tryLock() == null ? ClaimState.HELD : ClaimState.ABANDONED;
        } catch (OverlappingFileLockException e) {
            return ClaimState.HELD;
        } catch (IOException e) {
            LOG.debug("The file system of {} does not support locks", directory, e);
            return ClaimState.UNKNOWN;
        }
    }

    @Override
    public String toString() {
        return directory.toString();
    }
}
