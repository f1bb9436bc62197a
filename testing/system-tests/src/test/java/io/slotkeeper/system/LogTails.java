package io.slotkeeper.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Prints the last lines of the process logs. */
final class LogTails {
    private static final int LINES = 60;
    private static final int DECISIONS = 12;
    private static final int LONGEST_DECISION = 200;

    private LogTails() {}

    /**
     * Prints the end of every log, and returns the failure with the coordinators' last decisions added to its message.
     * Often only that message is kept of a test run's output.
     */
    static Throwable explain(Path directory, Throwable failure) {
        print(directory);
        if (!(failure instanceof AssertionError)) {
            return failure;
        }
        AssertionError explained =
                new AssertionError(String.join("\n", decisions(directory)) + "\n" + failure.getMessage(), failure);
        explained.setStackTrace(failure.getStackTrace());
        return explained;
    }

    private static List<String> decisions(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            List<String> all = files.filter(
                            file -> file.getFileName().toString().matches("c\\d+\\.log"))
                    .flatMap(file -> lines(file).stream())
                    .filter(line -> line.contains(" control "))
                    .map(line -> line.replaceFirst(" control cluster=\\S+", ""))
                    .map(line -> line.substring(0, Math.min(LONGEST_DECISION, line.length())))
                    .sorted()
                    .toList();
            return all.subList(Math.max(0, all.size() - DECISIONS), all.size());
        } catch (IOException e) {
            throw new UncheckedIOException(directory + " cannot be read", e);
        }
    }

    /** Prints the end of every log in a directory. */
    static void print(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            files.sorted().forEach(LogTails::printEnd);
        } catch (IOException e) {
            throw new UncheckedIOException(directory + " cannot be read", e);
        }
    }

    private static void printEnd(Path file) {
        List<String> lines = lines(file);
        System.out.println("==== " + file + " (last " + LINES + " lines)");
        lines.subList(Math.max(0, lines.size() - LINES), lines.size()).forEach(System.out::println);
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(file + " cannot be read", e);
        }
    }
}
