package io.slotkeeper.cli.command;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.commandline.Terminal;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code slotkeeper failover}. */
@Command(
        name = "failover",
        description = "Promotes a replica immediately, losing any writes that it has not received. Use"
                + " switchover if the primary is healthy.")
public final class FailoverCommand extends PromotionCommand {
    @Parameters(paramLabel = "SHARD", description = "Shard ID, such as s1, or group name.")
    String shard;

    @Option(
            names = "--dry-run",
            fallbackValue = "true",
            description = "Only shows which replica would be promoted, the age of its data, and the estimated loss.")
    boolean dryRun;

    @Option(
            names = "--force",
            fallbackValue = "true",
            description = "Promotes a replica that may lack confirmed writes, or one with priority 0 while the old"
                    + " primary cannot be reached. The output states what is given up.")
    boolean force;

    /** For picocli. */
    public FailoverCommand() {
        super("failover");
    }

    @Override
    void run(CoordinatorClient client, Terminal terminal) {
        checkTarget();
        promote(client, terminal, shard);
    }

    @Override
    Duration executionTimeout() {
        return Duration.ofSeconds(5);
    }

    @Override
    void addFields(Map<String, Object> request) {
        // A failover has no timeout: it pauses no writes, so there is nothing to roll back.
        if (dryRun) {
            request.put("dryRun", true);
        }
        if (force) {
            request.put("force", true);
        }
    }
}
