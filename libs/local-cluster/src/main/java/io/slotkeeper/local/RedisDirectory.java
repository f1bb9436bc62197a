package io.slotkeeper.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Deletes the files of Redis nodes, and quotes their logs. */
public final class RedisDirectory {
    private static final int LOG_LINES = 8;

    /**
     * The fork of a killed server can make one attempt fail for each file that it creates or renames, including its
     * log.
     */
    private static final int DELETE_ATTEMPTS = 10;

    private RedisDirectory() {}

    /** Deletes a file, or a directory with its contents. */
    public static void deleteTree(Path root) {
        for (int pass = 1; ; pass++) {
            try {
                deleteListed(root);
                return;
            } catch (UncheckedIOException e) {
                if (pass == DELETE_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private static void deleteListed(Path root) {
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(root + " cannot be deleted", e);
        }
    }

    /** Returns the last lines of the logs, for an error message. */
    static String logTail(List<Path> logs) {
        return logs.stream()
                .filter(Files::exists)
                .map(log -> log + ":\n" + lastLines(log, LOG_LINES))
                .collect(Collectors.joining("\n"));
    }

    /** Returns the end of a log, or why it cannot be read. */
    public static String lastLines(Path log, int count) {
        try {
            List<String> lines = Files.readAllLines(log, StandardCharsets.ISO_8859_1);
            return String.join("\n", lines.subList(Math.max(0, lines.size() - count), lines.size()));
        } catch (IOException e) {
            return "(unreadable: " + e.getMessage() + ")";
        }
    }
}
