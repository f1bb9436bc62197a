package io.slotkeeper.cli.config;

import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Derives the file key and the environment variable from a flag: {@code --http-port}, {@code http-port},
 * {@code SLOTKEEPER_HTTP_PORT}.
 */
final class SettingNames {
    private static final Set<String> COMMAND_LINE_ONLY = Set.of("--help", "--version", "--config", "--installation");

    private SettingNames() {}

    /** Returns whether the flag can also be set in the configuration file and the environment. */
    static boolean isSetting(OptionSpec option) {
        return !COMMAND_LINE_ONLY.contains(option.longestName());
    }

    /** Returns the flag's key in a configuration file. */
    static String key(OptionSpec option) {
        return option.longestName().substring(2);
    }

    /** Returns the flag's environment variable. */
    static String variable(OptionSpec option) {
        return "SLOTKEEPER_" + key(option).replace('-', '_').toUpperCase(Locale.ROOT);
    }

    /** Returns all keys of a command, sorted. */
    static Set<String> keys(CommandSpec command) {
        Set<String> keys = new TreeSet<>();
        command.options().stream().filter(SettingNames::isSetting).forEach(option -> keys.add(key(option)));
        return keys;
    }
}
