package io.slotkeeper.dist;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/**
 * A tree of files to install. Its archives are reproducible: the bytes do not depend on the build time or user. Not
 * thread-safe.
 */
final class FileTree {
    private static final int EXECUTABLE_MODE = 0755;
    private static final int REGULAR_MODE = 0644;
    /** The modification time of all files, fixed so that the build is reproducible. */
    static final long MODIFIED_MILLIS = Instant.parse("2026-11-22T00:00:00Z").toEpochMilli();

    private final SortedMap<String, Entry> entries = new TreeMap<>();

    /** @param link the target of a symbolic link; empty for a file or directory */
    @SuppressWarnings("ArrayRecordComponent") // Entries are never compared.
    private record Entry(int mode, byte[] content, String link) {}

    FileTree add(String path, byte[] content) {
        entries.put(path, new Entry(REGULAR_MODE, content, ""));
        return this;
    }

    FileTree add(String path, String text) {
        return add(path, text.getBytes(StandardCharsets.UTF_8));
    }

    FileTree copy(Path from, String path) throws IOException {
        return add(path, Files.readAllBytes(from));
    }

    FileTree copyProgram(Path from, String path) throws IOException {
        entries.put(path, new Entry(EXECUTABLE_MODE, Files.readAllBytes(from), ""));
        return this;
    }

    /** Adds a symbolic link. */
    FileTree link(String path, String target) {
        entries.put(path, new Entry(0777, new byte[0], target));
        return this;
    }

    /** Adds all files of another tree under a path prefix. */
    FileTree addAll(FileTree other, String prefix) {
        other.entries.forEach((path, entry) -> entries.put(prefix + path, entry));
        return this;
    }

    /** Replaces a directory with these files, without their modes. Running processes keep the old files. */
    void replace(Path directory) throws IOException {
        if (Files.exists(directory)) {
            try (Stream<Path> old = Files.walk(directory)) {
                for (Path path : old.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
        }
        for (Map.Entry<String, Entry> each : entries.entrySet()) {
            Path file = directory.resolve(each.getKey());
            Files.createDirectories(file.getParent());
            Files.write(file, each.getValue().content);
        }
    }

    /** Writes a tar archive and closes the stream. All files are owned by root. */
    void writeTo(OutputStream out, String prefix) throws IOException {
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(out, "UTF-8")) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
            SortedMap<String, Entry> all = new TreeMap<>();
            entries.forEach((path, entry) -> {
                String fullPath = prefix + path;
                for (int slash = fullPath.indexOf('/'); slash >= 0; slash = fullPath.indexOf('/', slash + 1)) {
                    all.putIfAbsent(fullPath.substring(0, slash + 1), new Entry(0755, new byte[0], ""));
                }
                all.put(fullPath, entry);
            });
            for (var each : all.entrySet()) {
                write(tar, each.getKey(), each.getValue());
            }
        }
    }

    private void write(TarArchiveOutputStream tar, String path, Entry entry) throws IOException {
        TarArchiveEntry header =
                entry.link.isEmpty() ? new TarArchiveEntry(path) : new TarArchiveEntry(path, TarConstants.LF_SYMLINK);
        if (!entry.link.isEmpty()) {
            header.setLinkName(entry.link);
        }
        header.setMode(entry.mode);
        header.setModTime(MODIFIED_MILLIS);
        header.setIds(0, 0);
        header.setNames("root", "root");
        header.setSize(entry.content.length);
        tar.putArchiveEntry(header);
        tar.write(entry.content);
        tar.closeArchiveEntry();
    }
}
