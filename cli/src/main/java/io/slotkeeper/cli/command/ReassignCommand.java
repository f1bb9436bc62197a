package io.slotkeeper.cli.command;

import io.slotkeeper.admin.RestPaths;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code slotkeeper reassign}. */
@Command(
        name = "reassign",
        description =
                "Gives the slots of a shard to the others when all its nodes are lost with their data. The keys of those"
                        + " slots are gone. Refused while a node that may hold them is there.")
public final class ReassignCommand extends MaintenanceCommand {
    @Parameters(paramLabel = "SHARD", description = "Shard id, for example s1.")
    String shard;

    @Option(names = "--dry-run", fallbackValue = "true", description = "Only says who would get the slots.")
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
