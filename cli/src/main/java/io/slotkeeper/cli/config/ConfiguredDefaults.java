package io.slotkeeper.cli.config;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Supplies the value of a flag that is not on the command line: from the environment, else from the configuration file,
 * else the flag's own default. Records where each value came from, because picocli's error messages name only the flag.
 */
public final class ConfiguredDefaults implements IDefaultValueProvider {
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
        if (!(argument instanceof OptionSpec option) || !SettingNames.isSetting(option)) {
            return null;
        }
        String variable = SettingNames.variable(option);
        String fromEnvironment = environment.get(variable);
        if (fromEnvironment != null && !fromEnvironment.isEmpty()) {
            origins.put(option.longestName(), "environment variable " + variable);
            return SettingText.normalize(option, fromEnvironment);
        }
        String key = SettingNames.key(option);
        ConfigFile.Entry entry = file.entries().get(key);
        if (entry != null) {
            origins.put(option.longestName(), entry.location() + ", key \"" + key + "\"");
            return SettingText.normalize(option, entry.value());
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
        Set<String> known = SettingNames.keys(command);
        file.entries().forEach((key, entry) -> {
            if (!known.contains(key)) {
                throw new ConfigException(entry.location() + ": \"" + key + "\" is not a setting of `"
                        + command.qualifiedName() + "`. " + suggestion(key, known));
            }
        });
    }

    /** Counts the keys in the file that are not settings of the command. */
    public long countUnknownKeys(CommandSpec command) {
        Set<String> known = SettingNames.keys(command);
        return file.entries().keySet().stream()
                .filter(key -> !known.contains(key))
                .count();
    }

    /** Returns the visible settings of a command, in the order of its help. */
    public List<OptionSpec> settings(CommandSpec command) {
        return command.options().stream()
                .filter(option -> SettingNames.isSetting(option) && !option.hidden())
                .toList();
    }

    private static String suggestion(String key, Set<String> known) {
        return NearestName.to(key, known)
                .map(name -> "Did you mean \"" + name + "\"?")
                .orElse("Known settings: " + String.join(", ", known) + ".");
    }
}
