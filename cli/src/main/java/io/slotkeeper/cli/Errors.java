package io.slotkeeper.cli;

import io.slotkeeper.cli.config.ConfiguredDefaults;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.io.PrintWriter;
import java.util.Arrays;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Prints failures and chooses the exit code. */
final class Errors {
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
            print(command, LoginHint.addTo(known.getMessage(), command.getCommandSpec()));
            return known.exitCode().code();
        }
        print(command, "internal error: " + failure);
        failure.printStackTrace(command.getErr());
        command.getErr().flush();
        return ExitCode.INTERNAL.code();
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
