package io.slotkeeper.cli.server;

import io.slotkeeper.cli.config.CountConverter;
import io.slotkeeper.commandline.DurationConverter;
import io.slotkeeper.core.options.MigrationOptions;
import java.time.Duration;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The flags that limit the load of slot migrations on the cluster. */
final class MigrationFlags {
    @Spec(Spec.Target.MIXEE)
    CommandSpec spec;

    @Option(
            names = "--migrate-max-block",
            paramLabel = "DURATION",
            defaultValue = "20ms",
            converter = DurationConverter.class,
            description = "Longest time that one MIGRATE may block a node, 1ms to 1s. Slot copies slow down when"
                    + " client latency exceeds a quarter of this, except at 1s. Default: ${DEFAULT-VALUE}.")
    Duration maxBlock;

    @Option(
            names = "--migrate-sources",
            paramLabel = "N",
            defaultValue = "16",
            converter = CountConverter.Sources.class,
            description = "Maximum shards that send keys at once, 1 to 1000. Default: ${DEFAULT-VALUE}.")
    int sources;

    @Option(
            names = "--migrate-sources-per-target",
            paramLabel = "N",
            defaultValue = "1",
            converter = CountConverter.Sources.class,
            description = "Maximum shards that send keys to one shard at once, 1 to 1000. Default: ${DEFAULT-VALUE}.")
    int sourcesPerTarget;

    @Option(
            names = "--migrate-batch-slots",
            paramLabel = "N",
            defaultValue = "1024",
            converter = CountConverter.BatchSlots.class,
            description = "Maximum slots per migration batch, 1 to 1024. Slots with many keys form smaller"
                    + " batches. Default: ${DEFAULT-VALUE}.")
    int batchSlots;

    /** Returns the migration options, or throws a usage error that names the invalid flag. */
    MigrationOptions options() {
        long millis = maxBlock.toMillis();
        if (millis < 1 || millis > 1000) {
            throw new ParameterException(
                    spec.commandLine(), "--migrate-max-block " + millis + "ms is out of range: use 1ms to 1s.");
        }
        return new MigrationOptions(
                batchSlots, MigrationOptions.DEFAULTS.batchesPerPair(), sourcesPerTarget, sources, millis);
    }
}
