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

/** The part of its append-only file to which a server appends. */
record AppendOnlyFile(RedisServer server) {
    private static final String END_OF_NOTE = "' end)\r\n";

    boolean endsWithNote() throws IOException {
        return read(path()).endsWith(END_OF_NOTE);
    }

    /**
     * As a loss of power does with {@code appendfsync everysec}; the server does not run. A part without a note stays whole.
     *
     * @param kept how many bytes stay of so many behind the last note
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

    /** Before Redis 7 the file has one part. */
    private Path path() throws IOException {
        try (Stream<Path> files = Files.walk(server.options().directory())) {
            return files.filter(
                            file -> file.getFileName().toString().matches("appendonly\\.aof(\\.\\d+\\.incr\\.aof)?"))
                    .max(Comparator.comparingLong(file -> file.toFile().lastModified()))
                    .orElseThrow();
        }
    }
}
