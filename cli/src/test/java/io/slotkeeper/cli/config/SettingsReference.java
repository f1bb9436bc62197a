package io.slotkeeper.cli.config;

import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates docs/settings.md from the command definitions, so that the page always matches them. */
public final class SettingsReference {
    private static final String HEAD = """
            # Settings

            <!-- Generated from the commands: do not edit. Regenerate with
                 ./mvnw -pl cli test -Dtest=SettingsReferenceTest -Dslotkeeper.docs.write=true -->

            Every flag can also be set in the YAML file given by `--config FILE` (or `SLOTKEEPER_CONFIG`), and in the
            environment: `--http-port` is the key `http-port` and the variable `SLOTKEEPER_HTTP_PORT`. A flag overrides the
            environment, and the environment overrides the file. An unknown key, a duplicate key or an invalid value is
            refused with its file and line. Write lists as YAML lists or with commas, and durations as `500ms`, `3s` or `2m`.

            Secrets are never passed on a command line. The Redis password comes from `--redis-password-file` or
            `SLOTKEEPER_REDIS_PASSWORD`.

            ```yaml
            # agent.yaml
            name: a1
            redis: 127.0.0.1:7000
            seeds:
              - 127.0.0.1:5701
            ```
            """;

    /** The flags of every command that talks to a coordinator. The page lists them once. */
    private static final List<String> CLIENT_FLAGS =
            List.of("--coordinator", "--api-token-file", "--api-ca-file", "--output");

    private SettingsReference() {}

    /** Returns the page for a command and all its subcommands. */
    public static String of(CommandLine root) {
        return HEAD
                + "\n## Client flags\n\nEvery command that talks to a coordinator also takes these flags.\n"
                + table(settings(root.getSubcommands().get("status").getCommandSpec()))
                + root.getSubcommands().values().stream()
                        .map(CommandLine::getCommandSpec)
                        .filter(command -> !command.usageMessage().hidden())
                        .map(SettingsReference::section)
                        .collect(Collectors.joining());
    }

    private static String section(CommandSpec command) {
        boolean client = command.optionsMap().keySet().containsAll(CLIENT_FLAGS);
        return "\n## " + command.qualifiedName() + "\n\n"
                + String.join(" ", command.usageMessage().description()) + "\n"
                + table(settings(command).stream()
                        .filter(option -> !client || !CLIENT_FLAGS.contains(option.longestName()))
                        .toList());
    }

    private static String table(List<OptionSpec> options) {
        return options.isEmpty()
                ? ""
                : "\n| flag | default | meaning |\n|---|---|---|\n"
                        + options.stream().map(SettingsReference::row).collect(Collectors.joining());
    }

    private static List<OptionSpec> settings(CommandSpec command) {
        return command.options().stream()
                .filter(option -> SettingNames.isSetting(option) && !option.hidden())
                .toList();
    }

    private static String row(OptionSpec option) {
        String names =
                option.arity().max() == 0 ? option.longestName() : option.longestName() + " " + option.paramLabel();
        return "| `" + names.replace("|", "\\|") + "` | " + defaultText(option) + " | " + description(option) + " |\n";
    }

    private static String defaultText(OptionSpec option) {
        // Members of a group are required only once one of them is given.
        if (option.required() && option.group() == null) {
            return "required";
        }
        return option.defaultValue() == null ? "" : "`" + option.defaultValue() + "`";
    }

    private static String description(OptionSpec option) {
        return String.join(" ", option.description())
                .replace(" Default: " + option.defaultValue() + ".", "")
                .replace("|", "\\|")
                .replace("%%", "%")
                .replace("%n", " ");
    }
}
