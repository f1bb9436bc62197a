package io.slotkeeper.agent.lostwrites;

import io.slotkeeper.agent.LostWritesOptions;
import io.slotkeeper.core.protocol.LostWrites;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The folder of one agent's records. Each has a data file and a summary, which only the owner can read. All methods block. */
record Store(Path folder, LostWritesOptions options) {
    private static final String SUMMARY = ".summary";
    private static final String SERVED = "served-stream";
    private static final int MAX_RECORDS = 50;
    private static final int CHUNK_BYTES = 192 * 1024;

    /** The server needs its disk more than the records do. */
    private static final int MAX_SHARE_OF_FREE_SPACE = 10;

    /** Returns the file for the commands as the server wrote them. */
    Path commands() {
        return folder.resolve("pending.commands");
    }

    /** Returns the file for the entries, until they become a record. */
    Path entries() {
        return folder.resolve("pending.entries");
    }

    private Path data(String id) {
        return folder.resolve(id + ".resp");
    }

    /** Replaces a file. */
    OutputStream create(Path file) throws IOException {
        Files.createDirectories(folder, permissions("rwx------"));
        Files.deleteIfExists(file);
        return new BufferedOutputStream(Files.newOutputStream(Files.createFile(file, permissions("rw-------"))));
    }

    private FileAttribute<?>[] permissions(String mode) {
        return folder.getFileSystem().supportedFileAttributeViews().contains("posix")
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode))}
                : new FileAttribute<?>[0];
    }

    /** Returns how many more bytes may be written. */
    long room() throws IOException {
        Files.createDirectories(folder, permissions("rwx------"));
        long used = 0;
        for (Path file : files()) {
            used += Files.size(file);
        }
        return Math.max(
                0,
                Math.min(
                        options.maxBytes() - used,
                        Files.getFileStore(folder).getUsableSpace() / MAX_SHARE_OF_FREE_SPACE));
    }

    /** Returns the stream that the node last served as a primary, unless that is settled. It outlasts a restart of the host. */
    Optional<String> served() throws IOException {
        Path file = folder.resolve(SERVED);
        return Files.exists(file) ? Optional.of(Files.readString(file)).filter(id -> !id.isEmpty()) : Optional.empty();
    }

    /** Starts anew, and deletes the pending files. */
    void setServed(Optional<String> replicationId) throws IOException {
        deletePending();
        if (replicationId.isPresent()) {
            write(SERVED, replicationId.get());
        } else {
            Files.deleteIfExists(folder.resolve(SERVED));
        }
    }

    void deletePending() throws IOException {
        Files.deleteIfExists(commands());
        Files.deleteIfExists(entries());
    }

    /** Makes the pending entries a record. */
    void commit(LostWrites saved) throws IOException {
        try (FileChannel channel = FileChannel.open(entries(), StandardOpenOption.WRITE)) {
            channel.force(true);
        }
        Files.move(entries(), data(saved.id()), StandardCopyOption.ATOMIC_MOVE);
        update(saved);
    }

    void update(LostWrites saved) throws IOException {
        write(saved.id() + SUMMARY, saved.toText());
    }

    private void write(String name, String text) throws IOException {
        Path next = folder.resolve("next");
        try (OutputStream out = create(next)) {
            out.write(text.getBytes(StandardCharsets.US_ASCII));
        }
        Files.move(next, folder.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Returns the records, newest first, and deletes those beyond the limits. */
    List<LostWrites> prune(long nowMillis) throws IOException {
        List<LostWrites> all = new ArrayList<>();
        for (Path file : files()) {
            if (file.toString().endsWith(SUMMARY)) {
                LostWrites.ofText(Files.readString(file, StandardCharsets.ISO_8859_1))
                        .ifPresent(all::add);
            }
        }
        all.sort(Comparator.comparingLong(LostWrites::atMillis).reversed());
        List<LostWrites> kept = new ArrayList<>();
        for (LostWrites saved : all) {
            if (kept.size() < MAX_RECORDS
                    && nowMillis - saved.atMillis() <= options.maxAge().toMillis()) {
                kept.add(saved);
            } else {
                discard(saved);
            }
        }
        return kept;
    }

    byte[] read(LostWrites saved, long offset) throws IOException {
        try (FileChannel channel = FileChannel.open(data(saved.id()))) {
            return Channels.newInputStream(channel.position(offset)).readNBytes(CHUNK_BYTES);
        }
    }

    void discard(LostWrites saved) throws IOException {
        Files.deleteIfExists(data(saved.id()));
        Files.deleteIfExists(folder.resolve(saved.id() + SUMMARY));
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.toList();
        } catch (NoSuchFileException _) {
            return List.of();
        }
    }
}
