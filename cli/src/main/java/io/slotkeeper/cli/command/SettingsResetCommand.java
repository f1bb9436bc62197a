package io.slotkeeper.cli.command;

import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code slotkeeper settings reset}. */
@Command(
        name = "settings reset",
        description = "Stops managing a Redis setting. Each node keeps the value until it restarts with its"
                + " own configuration.")
public final class SettingsResetCommand extends DeclareCommand {
    @Parameters(paramLabel = "NAME", description = "Setting name.")
    String name;

    @Override
    Map<String, Object> request() {
        return Map.of("setting", name.toLowerCase(Locale.ROOT), "remove", true);
    }
}
