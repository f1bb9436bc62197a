package io.slotkeeper.cli.command;

import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code slotkeeper add-replica}. */
@Command(name = "add-replica", description = "Adds spare nodes to a shard as replicas, and waits for their full sync.")
public final class AddReplicaCommand extends OperationCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "SHARD",
            description = "Shard to add the replicas to. Default: the shard with the fewest replicas.")
    String shard;

    @Option(
            names = "--nodes",
            paramLabel = "AGENT",
            split = ",",
            description = "Comma-separated agent names or node IDs. Default: the best-placed spare node.")
    List<String> nodes = List.of();

    @Override
    String kind() {
        return "add-replica";
    }

    @Override
    void addFields(Map<String, Object> request) {
        if (shard != null) {
            request.put("shard", shard);
        }
        if (!nodes.isEmpty()) {
            request.put("nodes", nodes);
        }
    }
}
