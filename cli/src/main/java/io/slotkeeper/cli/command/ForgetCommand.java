package io.slotkeeper.cli.command;

import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code slotkeeper forget}. */
@Command(
        name = "forget",
        description =
                "Removes permanently lost nodes from the cluster and its node list. Their agents must be stopped.")
public final class ForgetCommand extends OperationCommand {
    @Parameters(
            arity = "1..*",
            paramLabel = "NODE",
            description = "Agent names or node IDs of replicas or spare nodes.")
    List<String> nodes;

    @Override
    String kind() {
        return "forget-node";
    }

    @Override
    void addFields(Map<String, Object> request) {
        request.put("nodes", nodes);
    }
}
