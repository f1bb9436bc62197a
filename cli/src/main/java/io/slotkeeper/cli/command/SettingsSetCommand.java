package io.slotkeeper.cli.command;

import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code slotkeeper settings set}. */
@Command(
        name = "settings set",
        description =
                "Applies a Redis setting with CONFIG SET on all nodes, including those that join or restart later.")
public final class SettingsSetCommand extends DeclareCommand {
    @Parameters(
            index = "0",
            paramLabel = "NAME",
            description = "Setting name, such as maxmemory. Settings that Slotkeeper controls are refused.")
    String name;

    @Parameters(index = "1", paramLabel = "VALUE", description = "Value, as in redis.conf.")
    String value;

    @Option(
            names = "--force",
            fallbackValue = "true",
            description = "Sets maxmemory or maxmemory-policy even if nodes would evict keys or refuse writes.")
    boolean force;

    @Override
    Map<String, Object> request() {
        String setting = name.toLowerCase(Locale.ROOT);
        return Map.of("setting", setting, "value", value, "force", force);
    }
}
