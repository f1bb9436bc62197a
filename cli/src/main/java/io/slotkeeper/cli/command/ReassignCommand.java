package io.slotkeeper.cli.command;

import io.slotkeeper.admin.RestPaths;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code slotkeeper reassign}. */
@Command(
        name = "reassign",
        description = "Assigns the slots of a shard that has lost all its nodes to the other shards, without"
                + " the keys. Refused while a node that may hold the keys is available.")
public final class ReassignCommand extends MaintenanceCommand {
    @Parameters(paramLabel = "SHARD", description = "Shard ID, such as s1.")
    String shard;

    @Option(names = "--dry-run", fallbackValue = "true", description = "Only shows which shards would get the slots.")
    boolean dryRun;

    @Override
    String path() {
        return "/v1/shards/" + RestPaths.segment(shard) + "/reassign";
    }

    @Override
    Map<String, Object> request() {
        return Map.of("dryRun", dryRun);
    }
}
