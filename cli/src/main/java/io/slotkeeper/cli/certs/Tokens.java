package io.slotkeeper.cli.certs;

import io.slotkeeper.cli.config.TextFiles;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;

/**
 * The API tokens in a directory of certificates.
 *
 * @param directory must exist
 */
public record Tokens(Path directory) {
    private static final SecureRandom RANDOM = new SecureRandom();

    /** Returns a new token or password. */
    public static String random() {
        byte[] bytes = new byte[32];
        RANDOM.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** Returns the file for {@code --api-tokens-file}. */
    public Path list() {
        return directory.resolve("tokens");
    }

    /** Returns the file for {@code --api-token-file}. */
    public Path admin() {
        return directory.resolve("admin-token");
    }

    /** Creates the files that are missing. */
    public Tokens create(boolean anonymousRead) {
        try {
            if (Files.notExists(list())) {
                if (Files.notExists(admin())) {
                    TextFiles.writePrivate(admin(), random() + "\n");
                }
                String token = Files.readString(admin()).strip();
                TextFiles.writePrivate(list(), "admin " + token + "\n" + (anonymousRead ? "read *\n" : ""));
            }
            return this;
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "Cannot create the tokens in " + directory + " (" + e + ").", e);
        }
    }
}
