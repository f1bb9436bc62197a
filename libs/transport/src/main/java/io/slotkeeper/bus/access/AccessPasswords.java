package io.slotkeeper.bus.access;

import io.slotkeeper.core.codec.MalformedEncodingException;
import io.slotkeeper.core.codec.SavedText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The passwords from a file that has one password per line. For a directory, all files whose names do not start with a
 * dot are read, which suits a mounted Kubernetes Secret.
 *
 * <p>Immutable. Like {@link AccessTokens}, this class stores only digests.
 */
public final class AccessPasswords {
    private final Set<String> digests;

    private AccessPasswords(Set<String> digests) {
        this.digests = Set.copyOf(digests);
    }

    /**
     * Reads a file or a directory.
     *
     * @throws IOException if the path cannot be read
     * @throws IllegalArgumentException if the path contains no password
     */
    public static AccessPasswords read(Path path) throws IOException {
        Set<String> digests = new HashSet<>();
        for (Path file : files(path)) {
            text(file)
                    .lines()
                    .map(String::stripTrailing)
                    .filter(line -> !line.isEmpty())
                    .forEach(line -> digests.add(AccessTokens.digest(asSent(line))));
        }
        if (digests.isEmpty()) {
            throw new IllegalArgumentException(path + " contains no password; write one password per line");
        }
        return new AccessPasswords(digests);
    }

    private static String text(Path file) throws IOException {
        try {
            return SavedText.decode(Files.readAllBytes(file));
        } catch (MalformedEncodingException e) {
            throw new IllegalArgumentException(file + " cannot be used: " + e.getMessage(), e);
        }
    }

    /** Returns the password files at a path. */
    static List<Path> files(Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            return List.of(path);
        }
        try (Stream<Path> entries = Files.list(path)) {
            return entries.filter(entry -> !entry.getFileName().toString().startsWith("."))
                    .filter(Files::isRegularFile)
                    .sorted()
                    .toList();
        }
    }

    /** Converts a password to the form in which the Redis protocol parser delivers it: one character per UTF-8 byte. */
    private static String asSent(String password) {
        return new String(password.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    boolean contains(String password) {
        return digests.contains(AccessTokens.digest(password));
    }
}
