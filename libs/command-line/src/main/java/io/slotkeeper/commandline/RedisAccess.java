package io.slotkeeper.commandline;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The credentials for Redis. The password is never printed.
 *
 * @param user the ACL user; empty for the default user
 * @param password the password; empty for a server without one
 * @param file the password file, whose content may change; empty if the password is fixed
 */
public record RedisAccess(Optional<String> user, Optional<String> password, Optional<Path> file) {
    /** The environment variable that holds the password if no file is given. */
    public static final String VARIABLE = "SLOTKEEPER_REDIS_PASSWORD";

    private static final String FLAG = "--redis-password-file";

    /** Returns credentials without a user or password. */
    public static RedisAccess none() {
        return new RedisAccess(Optional.empty(), Optional.empty(), Optional.empty());
    }

    /**
     * Reads the password from the file, or from the environment if there is no file.
     *
     * @param user may be null
     * @param file may be null
     * @param variable the value of {@link #VARIABLE}; may be null
     * @throws CommandFailure if the file is missing, unreadable or empty, or a user is given without a password
     */
    public static RedisAccess read(String user, Path file, String variable) {
        Optional<String> password = SecretFile.read("password", FLAG, file, variable);
        if (user != null && password.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "--redis-user " + user + " has no password. Use --redis-password-file, or set " + VARIABLE + ".");
        }
        return new RedisAccess(
                Optional.ofNullable(user).filter(name -> !name.isEmpty()),
                password,
                // A pipe can be read only once.
                Optional.ofNullable(file).filter(Files::isRegularFile));
    }

    /**
     * Returns the file's current password, or the fixed password if there is no file. Blocks.
     *
     * @throws CommandFailure if the file contains no password
     */
    public String currentPassword() {
        return SecretFile.read("password", FLAG, file.orElse(null), password.orElse(null))
                .orElseThrow();
    }

    @Override
    public String toString() {
        return "RedisAccess[user=" + user.orElse("default") + ", password=" + (password.isPresent() ? "***" : "none")
                + "]";
    }
}
