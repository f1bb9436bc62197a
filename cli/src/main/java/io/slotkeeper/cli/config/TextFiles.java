package io.slotkeeper.cli.config;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.core.codec.MalformedEncodingException;
import io.slotkeeper.core.codec.SavedText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Reads the user's input files, and writes files that contain secrets. */
public final class TextFiles {
    private static final int MAX_BYTES = 4_000_000;

    private TextFiles() {}

    /**
     * Reads a file as editors save it. The name {@code -} means standard input.
     *
     * @param kind what the file is, for error messages
     */
    public static String read(String kind, Path file) {
        try (InputStream in = file.toString().equals("-") ? System.in : Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new IOException("it is too large");
            }
            return SavedText.decode(bytes).replace("\r\n", "\n");
        } catch (IOException | MalformedEncodingException e) {
            String reason = e instanceof NoSuchFileException
                    ? "it does not exist"
                    : e instanceof AccessDeniedException ? "permission denied" : e.getMessage();
            throw new CommandFailure(ExitCode.USAGE, "Cannot read the " + kind + " " + file + ": " + reason + ".", e);
        }
    }

    /** Returns the SHA-256 digest of a text, in hexadecimal. */
    public static String digest(String text) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /** Replaces a file atomically. Only its owner can read it, from the first byte on. */
    public static void writePrivate(Path file, String text) throws IOException {
        write(file, "rw-------", text);
    }

    /** Replaces a file atomically. It has these permissions from the first byte on. */
    public static void write(Path file, String permissions, String text) throws IOException {
        Path directory = file.toAbsolutePath().getParent();
        Path partial = isPosix(directory)
                ? Files.createTempFile(
                        directory,
                        ".",
                        ".part",
                        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions)))
                : Files.createTempFile(directory, ".", ".part");
        try {
            Files.write(partial, text.getBytes(StandardCharsets.UTF_8));
            Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    /** Creates a directory, and lets only its owner enter it. */
    public static void createPrivateDirectory(Path directory) throws IOException {
        Files.createDirectories(directory);
        if (isPosix(directory)) {
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
        }
    }

    private static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}
