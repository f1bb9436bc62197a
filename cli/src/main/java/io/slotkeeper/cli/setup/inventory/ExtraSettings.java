package io.slotkeeper.cli.setup.inventory;

import io.slotkeeper.cli.command.DataBackupCommand;
import io.slotkeeper.cli.config.ConfigFile;
import io.slotkeeper.cli.config.ConfiguredDefaults;
import io.slotkeeper.cli.process.DefaultLauncher;
import io.slotkeeper.cli.server.RunAgentCommand;
import io.slotkeeper.cli.server.RunCoordinatorCommand;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** Reads the settings that an inventory passes on to the servers, and checks them with the servers' own parsers. */
final class ExtraSettings {
    /** The settings that follow from the inventory, or that would contradict those. */
    private static final Pattern RESERVED = Pattern.compile(
            "id|name|host|seeds|peers|shards|replicas|group|zone(-file)?|data-dir|replace|standby-site|insecure"
                    + "|redis(-.*)?|rename-command|cluster-.*|api-.*|topology-passwords|(http|raft|topology|peer-lease|migration)-port");

    private static final Pattern RESERVED_IN_BACKUPS =
            Pattern.compile("to|group|keep.*|coordinator|api-.*|redis-(user|password-file|tls)");
    private static final Pattern ONE_LINE = Pattern.compile("\\P{Cntrl}+");

    private ExtraSettings() {}

    static Map<String, String> ofCoordinator(Field field) {
        return field.isSet()
                ? read(field, new RunCoordinatorCommand(new DefaultLauncher()), "--data-dir=unused", RESERVED)
                : Map.of();
    }

    static Map<String, String> ofAgent(Field field) {
        return field.isSet()
                ? read(field, new RunAgentCommand(new DefaultLauncher()), "--name=unused", RESERVED)
                : Map.of();
    }

    static Map<String, String> ofBackup(Field field) {
        return field.isSet() ? read(field, new DataBackupCommand(), "--to=unused", RESERVED_IN_BACKUPS) : Map.of();
    }

    private static Map<String, String> read(Field field, Object command, String requiredFlag, Pattern reserved) {
        Map<String, String> settings = new LinkedHashMap<>();
        Map<String, ConfigFile.Entry> entries = new LinkedHashMap<>();
        field.entries("a line per setting").forEach((key, setting) -> {
            if (reserved.matcher(key).matches()) {
                throw setting.error("cannot be set here, because the installation determines it.");
            }
            String value = setting.elements("values").stream()
                    .map(element -> element.text(ONE_LINE, "a value on one line"))
                    .collect(Collectors.joining(","));
            settings.put(key, value);
            entries.put(key, new ConfigFile.Entry(value, field.file() + ": " + field.path()));
        });
        ConfiguredDefaults defaults = new ConfiguredDefaults(Map.of(), new ConfigFile(entries));
        CommandLine parser = new CommandLine(command).setDefaultValueProvider(defaults);
        defaults.requireKnownKeys(parser.getCommandSpec());
        try {
            parser.parseArgs(requiredFlag);
        } catch (ParameterException e) {
            throw field.error("has a mistake. " + e.getMessage());
        }
        return settings;
    }
}
