package io.slotkeeper.cli;

import java.util.regex.Pattern;
import picocli.CommandLine.Model.CommandSpec;

/** Adds the password flags to any failure message that quotes an authentication error from Redis. */
final class LoginHint {

    /** Redis answers a long command from a client that has not logged in with "Protocol error: unauthenticated". */
    private static final Pattern LOGIN_ERROR = Pattern.compile("\\b(NOAUTH|WRONGPASS)\\b|error: unauthenticated");

    private LoginHint() {}

    /** Returns the message, with a hint if the command has a password flag that the message does not name. */
    static String addTo(String message, CommandSpec command) {
        if (message == null
                || !LOGIN_ERROR.matcher(message).find()
                || message.contains("-password-file")
                || command.findOption("--redis-password-file") == null) {
            return message;
        }
        String source = command.findOption("--source-password-file") == null
                ? ""
                : " For the source, use --source-password-file and --source-user.";
        // The caller may have added a period to the server's own.
        return message.replaceFirst("\\.\\.$", ".")
                + "\nGive the cluster's Redis password with --redis-password-file or SLOTKEEPER_REDIS_PASSWORD,"
                + " and an ACL user with --redis-user." + source;
    }
}
