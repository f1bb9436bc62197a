package io.slotkeeper.cli;

import io.slotkeeper.cli.config.ConfiguredDefaults;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.io.PrintWriter;
import java.util.Arrays;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Prints failures and chooses the exit code. */
final class Errors {

    /** Redis answers a long command from a client that has not logged in with "Protocol error: unauthenticated". */
    private static final Pattern LOGIN_ERROR = Pattern.compile("\\b(NOAUTH|WRONGPASS)\\b|error: unauthenticated");

    private Errors() {}

    /** Reports an invalid command line or setting, and returns the exit code. */
    static int reportUsageError(ParameterException failure, String[] args, ConfiguredDefaults defaults) {
        CommandLine command = failure.getCommandLine();
        PrintWriter err = command.getErr();
        String origin = defaults.origin(failure.getArgSpec())
                .filter(place -> !isOnCommandLine(failure, args))
                .map(place -> " (from " + place + ")")
                .orElse("");
        print(command, failure.getMessage() + origin);
        UnmatchedArgumentException.printSuggestions(failure, err);
        err.println("Try '" + command.getCommandSpec().qualifiedName() + " --help'.");
        err.flush();
        return ExitCode.USAGE.code();
    }

    /** Reports any other failure, and returns the exit code. */
    static int report(CommandLine command, Exception failure) {
        if (failure instanceof CommandFailure known) {
            print(command, withLoginHint(known.getMessage(), command.getCommandSpec()));
            return known.exitCode().code();
        }
        print(command, "internal error: " + failure);
        failure.printStackTrace(command.getErr());
        command.getErr().flush();
        return ExitCode.INTERNAL.code();
    }

    /** Adds the command's password flags to a message that quotes an authentication error from Redis and names none. */
    private static String withLoginHint(String message, CommandSpec command) {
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

    private static void print(CommandLine command, String text) {
        PrintWriter err = command.getErr();
        err.println(command.getColorScheme().errorText("slotkeeper: " + text));
        err.flush();
    }

    private static boolean isOnCommandLine(ParameterException failure, String[] args) {
        return failure.getArgSpec() instanceof OptionSpec option
                && Arrays.stream(args)
                        .map(arg -> arg.split("=", 2)[0])
                        .anyMatch(Arrays.asList(option.names())::contains);
    }
}
