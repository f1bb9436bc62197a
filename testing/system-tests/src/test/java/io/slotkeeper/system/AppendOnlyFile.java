package io.slotkeeper.system;

import io.slotkeeper.testkit.RedisServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;

/** The part of a server's AOF that the server currently appends to. */
record AppendOnlyFile(RedisServer server) {
    private static final String END_OF_MARKER = "' end)\r\n";

    boolean endsWithMarker() throws IOException {
        return read(path()).endsWith(END_OF_MARKER);
    }

    /**
     * Truncates the file after the last history marker, as a power loss can with {@code appendfsync everysec}. The
     * server must be stopped. A file without a marker is left unchanged.
     *
     * @param kept maps the number of bytes after the last marker to the number of bytes to keep
     */
    void truncateAfterLastMarker(IntUnaryOperator kept) {
        try (FileChannel file = FileChannel.open(path(), StandardOpenOption.WRITE)) {
            String content = read(path());
            int marker = content.lastIndexOf(END_OF_MARKER);
            if (marker >= 0) {
                int markerEnd = marker + END_OF_MARKER.length();
                file.truncate((long) markerEnd + kept.applyAsInt(content.length() - markerEnd));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String read(Path file) throws IOException {
        return Files.readString(file, StandardCharsets.ISO_8859_1);
    }

    /** Returns the newest incremental file. Before Redis 7 the AOF is a single file. */
    private Path path() throws IOException {
        try (Stream<Path> files = Files.walk(server.options().directory())) {
            return files.filter(
                            file -> file.getFileName().toString().matches("appendonly\\.aof(\\.\\d+\\.incr\\.aof)?"))
                    .max(Comparator.comparingLong(file -> file.toFile().lastModified()))
                    .orElseThrow();
        }
    }
}
