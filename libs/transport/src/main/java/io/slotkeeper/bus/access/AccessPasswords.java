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
 * The passwords of a file, one in a line. Of a directory every file counts whose name does not begin with a dot, as in a mounted
 * Secret of Kubernetes. Immutable; keeps digests only, as {@link AccessTokens}.
 */
public final class AccessPasswords {
    private final Set<String> digests;

    private AccessPasswords(Set<String> digests) {
        this.digests = Set.copyOf(digests);
    }

    /**
     * Reads a file or a directory.
     *
     * @throws IOException if it cannot be read
     * @throws IllegalArgumentException if it holds no password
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
            throw new IllegalArgumentException(path + " holds no password; write one in a line");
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

    /** The files whose lines count. */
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

    /** The Redis protocol hands bytes on, one character for each. */
    private static String asSent(String password) {
        return new String(password.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    boolean contain(String password) {
        return digests.contains(AccessTokens.digest(password));
    }
}
