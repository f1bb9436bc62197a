package io.slotkeeper.commandline;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * How to log in to Redis. Never printed.
 *
 * @param user ACL user; absent for the default user
 * @param password absent for a server without one
 * @param file where the password stands, and may change; absent when it is fixed
 */
public record RedisAccess(Optional<String> user, Optional<String> password, Optional<Path> file) {
    /** Where the password may stand when it is in no file. */
    public static final String VARIABLE = "SLOTKEEPER_REDIS_PASSWORD";

    private static final String FLAG = "--redis-password-file";

    /** Without user and password. */
    public static RedisAccess none() {
        return new RedisAccess(Optional.empty(), Optional.empty(), Optional.empty());
    }

    /**
     * Reads the password from the file, or from the environment when there is no file.
     *
     * @param user may be null
     * @param file may be null
     * @param variable the value of {@link #VARIABLE}, may be null
     * @throws CommandFailure if the file is missing, unreadable or empty, or a user has no password
     */
    public static RedisAccess read(String user, Path file, String variable) {
        Optional<String> password = SecretFile.read("password", FLAG, file, variable);
        if (user != null && password.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "--redis-user " + user + " has no password. Name a file by --redis-password-file, or set "
                            + VARIABLE + ".");
        }
        return new RedisAccess(
                Optional.ofNullable(user).filter(name -> !name.isEmpty()),
                password,
                // A pipe can be read once.
                Optional.ofNullable(file).filter(Files::isRegularFile));
    }

    /**
     * The password as it stands in the file now, or as it was given. Blocks.
     *
     * @throws CommandFailure if the file holds none
     */
    public String presentPassword() {
        return SecretFile.read("password", FLAG, file.orElse(null), password.orElse(null))
                .orElseThrow();
    }

    @Override
    public String toString() {
        return "RedisAccess[user=" + user.orElse("default") + ", password=" + (password.isPresent() ? "***" : "none")
                + "]";
    }
}
