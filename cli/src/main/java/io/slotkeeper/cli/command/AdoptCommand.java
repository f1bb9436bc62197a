package io.slotkeeper.cli.command;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.cli.redis.NodeAddress;
import io.slotkeeper.cli.sentinel.GroupOutput;
import io.slotkeeper.cli.sentinel.Takeover;
import io.slotkeeper.commandline.Terminal;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code slotkeeper adopt}. */
@Command(
        name = "adopt",
        description = "Takes over a running Redis Cluster or group without a restart or data migration. Checks it,"
                + " then disables the cluster's built-in failover, or removes the group from its Sentinels.")
public final class AdoptCommand extends ManagementModeCommand {
    @Mixin
    SentinelOptions options;

    public AdoptCommand() {
        super("adopt", Set.of("active", "degraded"));
    }

    @Override
    void run(CoordinatorClient client, Terminal terminal) {
        List<NodeAddress> sentinels = options.addresses();
        if (sentinels.isEmpty()) {
            changeMode(client, terminal, options.group());
        } else {
            Takeover takeover = new Takeover(client, options.logins(), new GroupOutput(terminal, output.json()));
            output.run(terminal, () -> takeover.run(options.group(), sentinels, dryRun));
        }
    }
}
