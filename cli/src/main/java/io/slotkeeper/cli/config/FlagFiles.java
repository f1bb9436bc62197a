package io.slotkeeper.cli.config;

import io.slotkeeper.bus.access.AccessOptions;
import io.slotkeeper.bus.access.PemPair;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.net.PemCertificates;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Optional;

/** Validates the files that flags name before anything starts, with the readers that use them later. Methods block. */
public final class FlagFiles {
    private FlagFiles() {}

    /** Reads a file, and throws if its content is invalid. The message must not quote a secret. */
    public interface Check {
        void read(Path file) throws IOException, GeneralSecurityException;
    }

    /**
     * Checks a file unless it is null.
     *
     * @throws CommandFailure if it is unreadable or invalid
     */
    public static void check(String flag, Path file, Check check) {
        try {
            if (file != null) {
                check.read(file);
            }
        } catch (IllegalArgumentException | GeneralSecurityException e) {
            throw new CommandFailure(ExitCode.USAGE, flag + ": " + e.getMessage() + ".", e);
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    flag + " " + file + " cannot be read (" + e.getClass().getSimpleName()
                            + "). Check that the file exists and that this user can read it.",
                    e);
        }
    }

    /** Checks a certificate and its key, and returns them. Both may be null. */
    public static Optional<AccessOptions.Identity> identity(
            String certificateFlag, Path certificate, String keyFlag, Path key) {
        if ((certificate == null) != (key == null)) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    certificateFlag + " and " + keyFlag + " must be used together. Set both or neither.");
        }
        check(certificateFlag, certificate, PemCertificates::read);
        check(keyFlag, key, file -> PemPair.read(certificate, file));
        return Optional.ofNullable(certificate).map(file -> new AccessOptions.Identity(file, key));
    }
}
