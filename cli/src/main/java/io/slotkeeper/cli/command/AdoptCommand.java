package io.slotkeeper.cli.command;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.cli.setup.InventoryGroups;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.procedures.redis.NodeAddress;
import io.slotkeeper.procedures.sentinel.GroupOutput;
import io.slotkeeper.procedures.sentinel.SentinelTakeover;
import java.util.List;
import java.util.Optional;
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
        Optional<InventoryGroups> all = options.all(new GroupOutput(terminal, output.json()), dryRun);
        all.ifPresent(InventoryGroups::awaitAgents);
        if (all.isPresent() && !all.get().isCluster()) {
            all.get().adopt();
        } else if (sentinels.isEmpty()) {
            changeMode(all.map(cluster -> cluster.directory().client()).orElse(client), terminal, options.group());
        } else {
            SentinelTakeover takeover =
                    new SentinelTakeover(client, options.logins(), new GroupOutput(terminal, output.json()));
            output.run(terminal, () -> takeover.run(options.group(), sentinels, dryRun));
        }
    }
}
