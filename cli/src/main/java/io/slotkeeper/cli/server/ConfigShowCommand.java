package io.slotkeeper.cli.server;

import io.slotkeeper.admin.Json;
import io.slotkeeper.cli.command.OutputOptions;
import io.slotkeeper.cli.config.ConfiguredDefaults;
import io.slotkeeper.commandline.Cell;
import io.slotkeeper.commandline.Table;
import io.slotkeeper.commandline.Terminal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;

/**
 * {@code slotkeeper config show}. The output contains no secrets, because settings only name the files that hold them.
 */
@Command(
        name = "config show",
        mixinStandardHelpOptions = true,
        description = "Shows the effective value and the source of every setting of a server.")
public final class ConfigShowCommand implements Callable<Integer> {
    @Spec
    CommandSpec spec;

    @Mixin
    ConfigFileArguments settings;

    @Mixin
    OutputOptions output;

    private final Map<String, String> environment;

    /** Creates the command for a process with the given environment. */
    public ConfigShowCommand(Map<String, String> environment) {
        this.environment = Map.copyOf(environment);
    }

    @Override
    public Integer call() {
        ConfigFileArguments.Loaded loaded = settings.load(spec.root().commandLine(), environment);
        ConfiguredDefaults defaults = loaded.defaults();
        Table table = new Table("SETTING", "VALUE", "FROM");
        List<Map<String, String>> all = new ArrayList<>();
        for (OptionSpec option : loaded.options()) {
            String name = option.longestName().substring(2);
            String given = defaults.defaultValue(option);
            String value = given != null ? given : option.defaultValue() == null ? "" : option.defaultValue();
            String from = defaults.origin(option).orElse(option.required() ? "missing" : "default");
            table.row(Cell.of(name), Cell.of(value), Cell.of(from));
            Map<String, String> row = new LinkedHashMap<>();
            row.put("setting", name);
            row.put("value", value);
            row.put("from", from);
            all.add(row);
        }
        Terminal terminal = Terminal.of(spec);
        if (output.json()) {
            terminal.line(Json.write(all));
        } else {
            terminal.block(table.render(terminal.ansi()));
        }
        return 0;
    }
}
