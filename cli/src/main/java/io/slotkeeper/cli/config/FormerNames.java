package io.slotkeeper.cli.config;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The former names of renamed commands and flags. A former name keeps working on the command line, as a key in a
 * configuration file and as an environment variable. It is translated on input and never registered with picocli, so it
 * does not appear in the help, the manual pages, shell completion or the settings reference.
 */
public final class FormerNames {
    /** Maps each former name to the current one. All of the former names are from release 0.2. */
    static final Map<String, String> CURRENT_NAMES = Map.of(
            "rehearse", "build-cds",
            "--keep-way-back", "--allow-rollback",
            "--endorsement-port", "--peer-lease-port",
            "--import-port", "--migration-port",
            "--migrate-window-slots", "--migrate-batch-slots",
            "--source-notifies", "--source-keyspace-events");

    private FormerNames() {}

    /** Returns the current name of a command or flag. A name that was never renamed is returned unchanged. */
    public static String current(String name) {
        return CURRENT_NAMES.getOrDefault(name, name);
    }

    /** Returns the former name of a flag, if it has one. */
    static Optional<String> former(String flag) {
        for (Map.Entry<String, String> entry : CURRENT_NAMES.entrySet()) {
            if (entry.getValue().equals(flag)) {
                return Optional.of(entry.getKey());
            }
        }
        return Optional.empty();
    }

    /**
     * Makes a command accept the former names of its flags. The translation runs inside picocli, so that it also covers
     * arguments from an {@code @file}.
     */
    public static void acceptIn(CommandSpec command) {
        command.preprocessor((stack, spec, argument, info) -> {
            translateFlags(stack, spec);
            return false;
        });
    }

    /** The first argument is the last element of the stack. Arguments after {@code --} are not flags. */
    private static void translateFlags(List<String> stack, CommandSpec command) {
        for (int i = stack.size() - 1; i >= 0 && !stack.get(i).equals("--"); i--) {
            String argument = stack.get(i);
            String name = argument.split("=", 2)[0];
            if (command.optionsMap().containsKey(current(name))) {
                stack.set(i, current(name) + argument.substring(name.length()));
            }
        }
    }
}
