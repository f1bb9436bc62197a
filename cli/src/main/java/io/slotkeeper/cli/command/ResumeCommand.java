package io.slotkeeper.cli.command;

import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code slotkeeper resume}. */
@Command(name = "resume", description = "Ends a maintenance pause early.")
public final class ResumeCommand extends MaintenanceCommand {
    @Option(
            names = {"--shard", "--group"},
            paramLabel = "SHARD",
            description = "Ends the pause of this shard or group. Default: the cluster-wide pause.")
    String shard;

    @Override
    String path() {
        return "/v1/resume";
    }

    @Override
    Map<String, Object> request() {
        return shard == null ? Map.of() : Map.of("shard", shard);
    }
}
