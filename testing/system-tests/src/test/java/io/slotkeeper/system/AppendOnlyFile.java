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
    private static final String END_OF_NOTE = "' end)\r\n";

    boolean endsWithNote() throws IOException {
        return read(path()).endsWith(END_OF_NOTE);
    }

    /**
     * Truncates the file after the last history marker, as a power loss can with {@code appendfsync everysec}. The
     * server must be stopped. A file without a marker is left unchanged.
     *
     * @param kept maps the number of bytes after the last marker to the number of bytes to keep
     */
    void cutBehindLastNote(IntUnaryOperator kept) {
        try (FileChannel file = FileChannel.open(path(), StandardOpenOption.WRITE)) {
            String content = read(path());
            int note = content.lastIndexOf(END_OF_NOTE);
            if (note >= 0) {
                int noted = note + END_OF_NOTE.length();
                file.truncate((long) noted + kept.applyAsInt(content.length() - noted));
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
