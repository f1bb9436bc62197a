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

/** Lists and deletes the files of one Redis node. */
public final class RedisDirectory {
    private static final int LOG_LINES = 8;

    /**
     * The fork of a killed server can make one attempt fail for each file that it creates or renames, including its
     * log.
     */
    private static final int DELETE_ATTEMPTS = 10;

    private RedisDirectory() {}

    /** Deletes only the RDB and AOF files. The AOF is one file in Redis 6.2, and a directory since Redis 7. */
    public static void deleteData(Path directory) {
        data(directory).forEach(RedisDirectory::deleteTree);
    }

    /** Returns the RDB files and the AOF file or directory. */
    public static List<Path> data(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(RedisDirectory::isData).toList();
        } catch (IOException e) {
            throw new UncheckedIOException("The data in " + directory + " cannot be listed", e);
        }
    }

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

    private static boolean isData(Path file) {
        String name = file.getFileName().toString();
        return name.endsWith(".rdb") || name.endsWith(".aof") || name.equals("appendonlydir");
    }
}
