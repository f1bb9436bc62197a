package io.slotkeeper.cli.server;

import io.slotkeeper.cli.process.CoordinatorSettings.PreferenceSettings;
import io.slotkeeper.commandline.DurationConverter;
import java.time.Duration;
import picocli.CommandLine.Option;

/** The flags that say where primaries should run. */
public final class PreferenceFlags {
    @Option(
            names = "--preferred-zone",
            paramLabel = "ZONE",
            defaultValue = "",
            description = "Zone whose replicas are preferred for promotion; use the same value on all coordinators.")
    String preferredZone;

    @Option(
            names = "--failback-after",
            paramLabel = "DURATION",
            defaultValue = "0s",
            converter = DurationConverter.class,
            description = "How long a shard must be healthy before it switches over to a replica in the preferred"
                    + " zone or with a better priority, 1s to 24h; 0 disables failback. Default: ${DEFAULT-VALUE}.")
    Duration failbackAfter;

    /** Returns the selected settings. */
    public PreferenceSettings settings() {
        return new PreferenceSettings(preferredZone, failbackAfter);
    }
}
