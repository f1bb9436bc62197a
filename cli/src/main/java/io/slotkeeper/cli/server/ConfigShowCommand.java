package io.slotkeeper.cli.server;

import io.slotkeeper.admin.Json;
import io.slotkeeper.cli.command.OutputOptions;
import io.slotkeeper.cli.config.ConfiguredDefaults;
import io.slotkeeper.commandline.Cell;
import io.slotkeeper.commandline.Table;
import io.slotkeeper.commandline.Terminal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.OptionSpec;

/**
 * {@code slotkeeper config show}. The output contains no secrets, because settings only name the files that hold them.
 */
@Command(
        name = "config show",
        mixinStandardHelpOptions = true,
        description = "Shows the effective value and the source of every setting of a server.")
public final class ConfigShowCommand extends ConfigCommand {

    @Mixin
    OutputOptions output;

    record Setting(String setting, String value, String from) {}

    /** Creates the command for a process with the given environment. */
    public ConfigShowCommand(Map<String, String> environment) {
        super(environment);
    }

    @Override
    void inspect(CommandLine server, ConfiguredDefaults defaults) {
        Table table = new Table("SETTING", "VALUE", "FROM");
        List<Setting> all = new ArrayList<>();
        for (OptionSpec option : defaults.settings(server.getCommandSpec())) {
            String name = option.longestName().substring(2);
            String given = defaults.defaultValue(option);
            String value = given != null ? given : option.defaultValue() == null ? "" : option.defaultValue();
            String from = defaults.origin(option).orElse(option.required() ? "missing" : "default");
            table.row(Cell.of(name), Cell.of(value), Cell.of(from));
            all.add(new Setting(name, value, from));
        }
        Terminal terminal = Terminal.of(spec);
        if (output.json()) {
            terminal.line(Json.write(all));
        } else {
            terminal.block(table.render(terminal.ansi()));
        }
    }
}
