package io.slotkeeper.cli.process;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Refuses certificates and keys that cannot be meant, before anything is started. */
public final class PemFiles {
    private static final String CERTIFICATE = "-----BEGIN CERTIFICATE-----";
    private static final String KEY = " PRIVATE KEY-----";
    private static final String ENCRYPTED = "ENCRYPTED";

    private PemFiles() {}

    /**
     * Checks a certificate and its key.
     *
     * @param certificate may be null when there is no key either
     * @throws CommandFailure if one is missing, unreadable or of another kind
     */
    public static void checkPair(String certificateFlag, Path certificate, String keyFlag, Path key) {
        require(
                (certificate == null) == (key == null),
                certificateFlag + " and " + keyFlag + " belong together: give both or none of them.");
        if (certificate != null) {
            checkCertificate(certificateFlag, certificate);
            String text = read(keyFlag, key);
            require(
                    text.contains("-----BEGIN ") && text.contains(KEY) && !text.contains(ENCRYPTED),
                    keyFlag + " " + key + " must hold a private key in PEM format, without a password.");
        }
    }

    /**
     * Checks a file with certificates.
     *
     * @throws CommandFailure if it is unreadable or of another kind
     */
    static void checkCertificate(String flag, Path file) {
        require(
                read(flag, file).contains(CERTIFICATE),
                flag + " " + file + " must hold a certificate in PEM format (" + CERTIFICATE + ").");
    }

    private static String read(String flag, Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    flag + " " + file + " cannot be read (" + e.getClass().getSimpleName()
                            + "). It must name a file that this user may read.",
                    e);
        }
    }

    /** Throws when a rule is broken. */
    static void require(boolean met, String rule) {
        if (!met) {
            throw new CommandFailure(ExitCode.USAGE, rule);
        }
    }
}
