package io.slotkeeper.cli.config;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Supplies the value of a flag that is not on the command line: from the environment, else from the configuration file,
 * else the flag's own default. Records where each value came from, because picocli's error messages name only the flag.
 *
 * <p>The file key and the variable follow from the flag: {@code --http-port}, {@code http-port}, {@code SLOTKEEPER_HTTP_PORT}.
 */
public final class ConfiguredDefaults implements IDefaultValueProvider {
    private static final Set<String> COMMAND_LINE_ONLY = Set.of("--help", "--version", "--config", "--installation");
    private static final Pattern QUOTED =
            Pattern.compile("[\u201C\u201D\u201E](.*)[\u201C\u201D]|[\u2018\u2019\u201A](.*)[\u2018\u2019]");
    private static final Pattern SEPARATOR = Pattern.compile("[,;\\s]+");

    private final Map<String, String> environment;
    private final ConfigFile file;
    private final Map<String, String> origins = new LinkedHashMap<>();

    /** Creates a provider. The environment is a parameter so that tests can supply their own. */
    public ConfiguredDefaults(Map<String, String> environment, ConfigFile file) {
        this.environment = Map.copyOf(environment);
        this.file = file;
    }

    @Override
    public String defaultValue(ArgSpec argument) {
        if (!(argument instanceof OptionSpec option) || !isSetting(option)) {
            return null;
        }
        String key = key(option);
        String variable = "SLOTKEEPER_" + key.replace('-', '_').toUpperCase(Locale.ROOT);
        String fromEnvironment = environment.get(variable);
        if (fromEnvironment != null && !fromEnvironment.isEmpty()) {
            origins.put(option.longestName(), "environment variable " + variable);
            return normalize(option, fromEnvironment);
        }

        ConfigFile.Entry entry = file.entries().get(key);
        if (entry != null) {
            origins.put(option.longestName(), entry.location() + ", key \"" + key + "\"");
            return normalize(option, entry.value());
        }
        return null;
    }

    /** Returns the environment variable or file location that supplied a flag's value, if any. */
    public Optional<String> origin(ArgSpec argument) {
        return argument instanceof OptionSpec option
                ? Optional.ofNullable(origins.get(option.longestName()))
                : Optional.empty();
    }

    /**
     * Rejects keys in the file that are not settings of the command.
     *
     * @throws ConfigException naming the first such key and its line; for an unknown key also the closest known one
     */
    public void requireKnownKeys(CommandSpec command) {
        Set<String> known = keys(command);
        file.entries().forEach((key, entry) -> {
            if (!known.contains(key)) {
                throw new ConfigException(entry.location() + ": \"" + key + "\" is not a setting of `"
                        + command.qualifiedName() + "`. " + suggestion(key, known));
            }
        });
    }

    /** Counts the keys in the file that are not settings of the command. */
    public long countUnknownKeys(CommandSpec command) {
        Set<String> known = keys(command);
        return file.entries().keySet().stream()
                .filter(key -> !known.contains(key))
                .count();
    }

    /** Returns the visible settings of a command, in the order of its help. */
    public List<OptionSpec> settings(CommandSpec command) {
        return command.options().stream()
                .filter(option -> isSetting(option) && !option.hidden())
                .toList();
    }

    private static String suggestion(String key, Set<String> known) {
        return NearestName.to(key, known)
                .map(name -> "Did you mean \"" + name + "\"?")
                .orElse("Known settings: " + String.join(", ", known) + ".");
    }

    /**
     * Accepts surrounding whitespace, curly quotes, {@code yes} for {@code true}, and lists separated by spaces. The flag's own converter
     * rejects anything that is still invalid.
     */
    private static String normalize(OptionSpec option, String value) {
        String text = unquoted(value.strip());
        if (option.splitRegex() != null && !option.splitRegex().isEmpty()) {
            return SEPARATOR
                    .splitAsStream(text)
                    .map(ConfiguredDefaults::unquoted)
                    .filter(element -> !element.isEmpty())
                    .collect(Collectors.joining(","));
        }
        return option.typeInfo().isBoolean() ? normalizeBoolean(text) : text;
    }

    private static String unquoted(String text) {
        var quoted = QUOTED.matcher(text);
        if (!quoted.matches()) {
            return text;
        }
        return (quoted.group(1) == null ? quoted.group(2) : quoted.group(1)).strip();
    }

    private static String normalizeBoolean(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true", "yes", "on", "y", "1" -> "true";
            case "false", "no", "off", "n", "0" -> "false";
            default -> text;
        };
    }

    /** Returns whether the flag can also be set in the configuration file and the environment. */
    static boolean isSetting(OptionSpec option) {
        return !COMMAND_LINE_ONLY.contains(option.longestName());
    }

    /** Returns the flag's key in a configuration file. */
    private static String key(OptionSpec option) {
        return option.longestName().substring(2);
    }

    /** Returns all keys of a command, sorted. */
    private static Set<String> keys(CommandSpec command) {
        Set<String> keys = new TreeSet<>();
        command.options().stream().filter(ConfiguredDefaults::isSetting).forEach(option -> keys.add(key(option)));
        return keys;
    }
}
