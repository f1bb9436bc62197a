package io.slotkeeper.cli.server;

import io.slotkeeper.agent.LostWritesOptions;
import io.slotkeeper.cli.config.ByteSizeConverter;
import io.slotkeeper.commandline.DurationConverter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The agent's flags for saving the writes that a failover loses. */
final class LostWritesFlags {
    @Option(
            names = "--lost-writes-dir",
            paramLabel = "DIR",
            description = "Folder for the writes that a failover loses. Default: systemd's state directory, or else"
                    + " slotkeeper-lost-writes in the server's directory.")
    Path directory;

    @Option(
            names = "--lost-writes-max-size",
            paramLabel = "SIZE",
            defaultValue = "256M",
            converter = ByteSizeConverter.class,
            description = "Total size of the saved lost writes; 0 saves none. Default: ${DEFAULT-VALUE}.")
    long maxBytes;

    @Option(
            names = "--lost-writes-max-age",
            paramLabel = "DURATION",
            defaultValue = "168h",
            converter = DurationConverter.UpToAYear.class,
            description = "Age at which saved lost writes are deleted. Default: ${DEFAULT-VALUE}.")
    Duration maxAge;

    @Option(
            names = "--lost-writes-timeout",
            paramLabel = "DURATION",
            defaultValue = "10s",
            converter = DurationConverter.class,
            description =
                    "How long saving lost writes may delay the rejoin of a former primary. Default: ${DEFAULT-VALUE}.")
    Duration timeout;

    LostWritesOptions options() {
        Optional<Path> state = Optional.ofNullable(System.getenv("STATE_DIRECTORY"))
                .map(path -> Path.of(path.split(":", 2)[0], "lost-writes"));
        return new LostWritesOptions(Optional.ofNullable(directory).or(() -> state), maxBytes, maxAge, timeout);
    }
}
