package io.slotkeeper.commandline;

import io.slotkeeper.core.codec.MalformedEncodingException;
import io.slotkeeper.core.codec.SavedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Reads secrets from single-line files or from the environment. Secrets are never passed on a command line. */
public final class SecretFile {
    private SecretFile() {}

    /**
     * Reads a secret from its file, or from the environment if there is no file.
     *
     * @param kind the kind of secret for error messages, such as {@code password}
     * @param flag the flag that names the file
     * @param file may be null
     * @param variable the value of the environment variable; may be null
     * @return the secret; empty if there is neither a file nor a variable
     * @throws CommandFailure if the file is missing, unreadable or empty, or has several lines. The message never
     *     includes the file's content
     */
    public static Optional<String> read(String kind, String flag, Path file, String variable) {
        if (file == null) {
            return Optional.ofNullable(variable).filter(value -> !value.isEmpty());
        }
        try {
            String secret = SavedText.decode(Files.readAllBytes(file)).stripTrailing();
            if (secret.isEmpty() || secret.lines().count() > 1) {
                throw new CommandFailure(
                        ExitCode.USAGE,
                        "The " + kind + " file " + file + " must contain only the " + kind + ", on one line.");
            }
            return Optional.of(secret);
        } catch (MalformedEncodingException e) {
            throw new CommandFailure(
                    ExitCode.USAGE, "The " + kind + " file " + file + " cannot be used: " + e.getMessage() + ".", e);
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "The " + kind + " file " + file + " cannot be read ("
                            + e.getClass().getSimpleName() + "). " + flag
                            + " must name a file that this user can read.",
                    e);
        }
    }
}
