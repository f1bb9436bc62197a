package io.slotkeeper.dist;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;

/** Files as they are to be installed. Of one build all bytes are the same, whenever and by whomever it is made. Used by one thread. */
final class FileTree {
    static final int PROGRAM = 0755;
    static final int TEXT = 0644;

    private final SortedMap<String, Entry> entries = new TreeMap<>();
    private final long modifiedMillis;

    private static final class Entry {
        private final int mode;
        private final byte[] content;
        private final String link;

        Entry(int mode, byte[] content, String link) {
            this.mode = mode;
            this.content = content;
            this.link = link;
        }
    }

    /** @param modifiedMillis the time that all files bear */
    FileTree(long modifiedMillis) {
        this.modifiedMillis = modifiedMillis;
    }

    FileTree add(String path, int mode, byte[] content) {
        entries.put(path, new Entry(mode, content, ""));
        return this;
    }

    FileTree add(String path, String text) {
        return add(path, TEXT, text.getBytes(StandardCharsets.UTF_8));
    }

    FileTree copy(Path from, String path, int mode) throws IOException {
        return add(path, mode, Files.readAllBytes(from));
    }

    /** A symbolic link. */
    FileTree link(String path, String target) {
        entries.put(path, new Entry(0777, new byte[0], target));
        return this;
    }

    /** All of another tree below a directory. */
    FileTree addAll(FileTree other, String below) {
        other.entries.forEach((path, entry) -> entries.put(below + path, entry));
        return this;
    }

    Collection<String> paths() {
        return entries.keySet();
    }

    byte[] content(String path) {
        return entries.get(path).content;
    }

    /** Kibibytes when installed. */
    long kibibytes() {
        return entries.values().stream()
                .mapToLong(entry -> entry.content.length / 1024 + 1)
                .sum();
    }

    /** Writes a compressed archive, owned by root. */
    void writeTo(OutputStream out, String below) throws IOException {
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(new GzipCompressorOutputStream(out), "UTF-8")) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
            SortedMap<String, Entry> all = new TreeMap<>();
            entries.forEach((path, entry) -> {
                String whole = below + path;
                for (int slash = whole.indexOf('/'); slash >= 0; slash = whole.indexOf('/', slash + 1)) {
                    all.putIfAbsent(whole.substring(0, slash + 1), new Entry(0755, new byte[0], ""));
                }
                all.put(whole, entry);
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
        header.setModTime(modifiedMillis);
        header.setIds(0, 0);
        header.setNames("root", "root");
        header.setSize(entry.content.length);
        tar.putArchiveEntry(header);
        tar.write(entry.content);
        tar.closeArchiveEntry();
    }
}
