package io.slotkeeper.cli.process;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Rejects obviously invalid certificate and key files before anything starts. */
public final class PemFiles {
    private static final String CERTIFICATE = "-----BEGIN CERTIFICATE-----";
    private static final String KEY = " PRIVATE KEY-----";
    private static final String ENCRYPTED = "ENCRYPTED";

    private PemFiles() {}

    /**
     * Checks a certificate and its key.
     *
     * @param certificate may be null if the key is null too
     * @throws CommandFailure if a file is missing, unreadable or of the wrong type
     */
    public static void checkPair(String certificateFlag, Path certificate, String keyFlag, Path key) {
        require(
                (certificate == null) == (key == null),
                certificateFlag + " and " + keyFlag + " must be used together. Set both or neither.");
        if (certificate != null) {
            checkCertificate(certificateFlag, certificate);
            String text = read(keyFlag, key);
            require(
                    text.contains("-----BEGIN ") && text.contains(KEY) && !text.contains(ENCRYPTED),
                    keyFlag + " " + key + " must contain an unencrypted private key in PEM format.");
        }
    }

    /**
     * Checks a certificate file.
     *
     * @throws CommandFailure if the file is unreadable or of the wrong type
     */
    static void checkCertificate(String flag, Path file) {
        require(
                read(flag, file).contains(CERTIFICATE),
                flag + " " + file + " must contain a certificate in PEM format (" + CERTIFICATE + ").");
    }

    private static String read(String flag, Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    flag + " " + file + " cannot be read (" + e.getClass().getSimpleName()
                            + "). Check that the file exists and that this user can read it.",
                    e);
        }
    }

    /** Throws a usage error with the given message if the condition is false. */
    static void require(boolean condition, String message) {
        if (!condition) {
            throw new CommandFailure(ExitCode.USAGE, message);
        }
    }
}
