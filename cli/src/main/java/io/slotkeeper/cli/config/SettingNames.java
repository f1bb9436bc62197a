package io.slotkeeper.cli.config;

import java.util.List;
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
    private static final Set<String> COMMAND_LINE_ONLY = Set.of("--help", "--version", "--config");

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
        return variable(key(option));
    }

    /** Returns the environment variable for a key. */
    static String variable(String key) {
        return "SLOTKEEPER_" + key.replace('-', '_').toUpperCase(Locale.ROOT);
    }

    /** Returns the flag's key, followed by its former key if the flag was renamed. */
    static List<String> acceptedKeys(OptionSpec option) {
        return FormerNames.former(option.longestName())
                .map(former -> List.of(key(option), former.substring(2)))
                .orElse(List.of(key(option)));
    }

    /** Returns the current name of a key. A key that was never renamed is returned unchanged. */
    static String currentKey(String key) {
        return FormerNames.current("--" + key).substring(2);
    }

    /** Returns all keys of a command, sorted. */
    static Set<String> keys(CommandSpec command) {
        Set<String> keys = new TreeSet<>();
        command.options().stream().filter(SettingNames::isSetting).forEach(option -> keys.add(key(option)));
        return keys;
    }
}
