package io.slotkeeper.cli.config;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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

            This page describes the settings of the server processes, with defaults in parentheses, and then lists
            [all commands](#commands).
            """;

    private static final List<String> SERVERS = List.of("coordinator", "agent", "host-agent");

    /** The flags of every command that talks to a coordinator. The page lists them once. */
    private static final List<String> CLIENT_FLAGS =
            List.of("--coordinator", "--api-token-file", "--api-ca-file", "--output");

    private SettingsReference() {}

    /** Returns the page for a command and all its subcommands. */
    public static String of(CommandLine root) {
        CommandSpec status = root.getSubcommands().get("status").getCommandSpec();
        return HEAD
                + serverSections(root)
                + "\n## Client flags\n\nEvery command that talks to a coordinator takes these flags.\n\n"
                + CLIENT_FLAGS.stream()
                        .map(flag -> settingItem(status.findOption(flag)))
                        .collect(Collectors.joining())
                + "\n## Commands\n\n`slotkeeper COMMAND --help` explains a command, its arguments and its flags.\n\n"
                + root.getSubcommands().entrySet().stream()
                        .filter(command -> !command.getValue()
                                .getCommandSpec()
                                .usageMessage()
                                .hidden())
                        .map(command ->
                                commandItem(command.getKey(), command.getValue().getCommandSpec()))
                        .collect(Collectors.joining());
    }

    /** Lists each setting once, in a section whose heading names all the servers that have it. */
    private static String serverSections(CommandLine root) {
        Map<String, List<String>> serversByItem = new LinkedHashMap<>();
        for (String server : SERVERS) {
            settings(root.getSubcommands().get(server).getCommandSpec())
                    .forEach(option -> serversByItem
                            .computeIfAbsent(settingItem(option), _ -> new ArrayList<>())
                            .add(server));
        }
        Map<String, String> sections = new LinkedHashMap<>();
        serversByItem.forEach((item, servers) -> sections.merge(String.join(", ", servers), item, String::concat));
        return sections.entrySet().stream()
                .map(section -> "\n## Settings of " + section.getKey() + "\n\n" + section.getValue())
                .collect(Collectors.joining());
    }

    private static String commandItem(String name, CommandSpec command) {
        boolean client = command.optionsMap().keySet().containsAll(CLIENT_FLAGS);
        String flags = settings(command)
                .map(OptionSpec::longestName)
                .filter(flag -> !SERVERS.contains(name) && !(client && CLIENT_FLAGS.contains(flag)))
                .collect(Collectors.joining(" "));
        String firstSentence =
                String.join(" ", command.usageMessage().description()).split("(?<=\\.) ", 2)[0];
        return "- **" + name + "**" + (flags.isEmpty() ? "" : " `" + flags + "`") + ": " + firstSentence + "\n";
    }

    private static Stream<OptionSpec> settings(CommandSpec command) {
        return command.options().stream().filter(option -> ConfiguredDefaults.isSetting(option) && !option.hidden());
    }

    private static String settingItem(OptionSpec option) {
        String names =
                option.arity().max() == 0 ? option.longestName() : option.longestName() + " " + option.paramLabel();
        return "- `" + names + "`" + defaultText(option) + ": " + description(option) + "\n";
    }

    private static String defaultText(OptionSpec option) {
        // Members of a group are required only once one of them is given.
        if (option.required() && option.group() == null) {
            return " (required)";
        }
        String value = option.defaultValue();
        return value == null || value.isEmpty() ? "" : " (`" + value + "`)";
    }

    private static String description(OptionSpec option) {
        return String.join(" ", option.description())
                .replace(" Default: " + option.defaultValue() + ".", "")
                .replace("%%", "%")
                .replace("%n", " ");
    }
}
