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
                "Declares a setting of Redis for all nodes, also those that join or come back later. Only what CONFIG SET takes.")
public final class SettingsSetCommand extends DeclareCommand {
    @Parameters(
            index = "0",
            paramLabel = "NAME",
            description = "Such as maxmemory. Those that Slotkeeper needs are refused.")
    String name;

    @Parameters(index = "1", paramLabel = "VALUE", description = "As in redis.conf.")
    String value;

    @Option(
            names = "--force",
            fallbackValue = "true",
            description = "Sets maxmemory or maxmemory-policy even if nodes would evict keys or refuse writes.")
    boolean force;

    @Override
    Map<String, Object> request() {
        String setting = name.toLowerCase(Locale.ROOT);
        // Coordinators of 0.2 refuse the unknown field.
        return force
                ? Map.of("setting", setting, "value", value, "force", true)
                : Map.of("setting", setting, "value", value);
    }
}
