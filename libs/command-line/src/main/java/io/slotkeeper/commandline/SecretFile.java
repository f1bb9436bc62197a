package io.slotkeeper.commandline;

import io.slotkeeper.core.codec.MalformedEncodingException;
import io.slotkeeper.core.codec.SavedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Secrets stand in files of one line or in the environment, never on a command line. */
public final class SecretFile {
    private SecretFile() {}

    /**
     * Reads a secret from its file, or from the environment when there is no file.
     *
     * @param what it is, such as {@code password}
     * @param flag that names the file
     * @param file may be null
     * @param variable the value of the environment variable, may be null
     * @return empty without both
     * @throws CommandFailure if the file is missing, unreadable, empty or longer; never says what it holds
     */
    public static Optional<String> read(String what, String flag, Path file, String variable) {
        if (file == null) {
            return Optional.ofNullable(variable).filter(value -> !value.isEmpty());
        }
        try {
            String secret = SavedText.decode(Files.readAllBytes(file)).stripTrailing();
            if (secret.isEmpty() || secret.lines().count() > 1) {
                throw new CommandFailure(
                        ExitCode.USAGE,
                        "The " + what + " file " + file + " must hold the " + what + " in one line, and nothing else.");
            }
            return Optional.of(secret);
        } catch (MalformedEncodingException e) {
            throw new CommandFailure(
                    ExitCode.USAGE, "The " + what + " file " + file + " cannot be used: " + e.getMessage() + ".", e);
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "The " + what + " file " + file + " cannot be read ("
                            + e.getClass().getSimpleName() + "). " + flag
                            + " must name a file that this user may read.",
                    e);
        }
    }
}
