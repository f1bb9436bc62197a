package io.slotkeeper.cli.command;

import io.slotkeeper.commandline.DurationConverter;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** {@code slotkeeper pause}. */
@Command(
        name = "pause",
        description = "Pauses automatic failovers and repairs for maintenance. Leases are still renewed, and"
                + " manual failover, switchover and drain still work.")
public final class PauseCommand extends MaintenanceCommand {
    private static final Duration MIN_DURATION = Duration.ofSeconds(1);

    @Option(
            names = {"--shard", "--group"},
            paramLabel = "SHARD",
            description = "Shard or group to pause. Default: all.")
    String shard;

    @Option(
            names = "--for",
            paramLabel = "DURATION",
            defaultValue = "10m",
            converter = DurationConverter.class,
            description = "Duration of the pause, 1s to 24h. Default: ${DEFAULT-VALUE}.")
    Duration duration;

    @Option(names = "--reason", paramLabel = "TEXT", description = "One line of text to show in the status.")
    String reason;

    @Override
    String path() {
        return "/v1/pause";
    }

    @Override
    Map<String, Object> request() {
        if (duration.compareTo(MIN_DURATION) < 0) {
            throw new ParameterException(
                    spec.commandLine(), "--for is " + duration.toMillis() + " ms; it must be 1s to 24h.");
        }
        Map<String, Object> request = new LinkedHashMap<>();
        request.put("forMillis", duration.toMillis());
        if (shard != null) {
            request.put("shard", shard);
        }
        if (reason != null && !reason.isEmpty()) {
            request.put("reason", reason);
        }
        return request;
    }
}
