package io.slotkeeper.cli.command;

import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code slotkeeper remove-replica}. */
@Command(
        name = "remove-replica",
        description = "Removes replicas from their shards and flushes their data. The nodes are reused only"
                + " when named explicitly.")
public final class RemoveReplicaCommand extends OperationCommand {
    @Parameters(arity = "1..*", paramLabel = "NODE", description = "Agent names or node IDs of the replicas.")
    List<String> nodes;

    @Override
    String kind() {
        return "remove-replica";
    }

    @Override
    void addFields(Map<String, Object> request) {
        request.put("nodes", nodes);
    }
}
