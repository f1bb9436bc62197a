package io.slotkeeper.cli.command;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.cli.setup.InventoryGroups;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.procedures.redis.NodeAddress;
import io.slotkeeper.procedures.sentinel.GroupOutput;
import io.slotkeeper.procedures.sentinel.GroupRelease;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** {@code slotkeeper release}. */
@Command(
        name = "release",
        description = "Stops managing the cluster or a group, and only observes it. Restores the nodes' original"
                + " settings. A cluster gets its built-in failover back, and a group can be handed to Sentinels.")
public final class ReleaseCommand extends ManagementModeCommand {
    @Mixin
    SentinelOptions options;

    @Option(
            names = "--quorum",
            paramLabel = "N",
            description = "Sentinels that must agree that the primary is down. Default: a majority of --sentinel.")
    Integer quorum;

    public ReleaseCommand() {
        super("release", Set.of("observing"));
    }

    @Override
    void run(CoordinatorClient client, Terminal terminal) {
        if (quorum != null && quorum < 1) {
            throw new ParameterException(spec.commandLine(), "--quorum is " + quorum + "; it must be at least 1.");
        }
        OptionalInt votes = quorum == null ? OptionalInt.empty() : OptionalInt.of(quorum);
        List<NodeAddress> sentinels = options.addresses();
        GroupRelease release = new GroupRelease(client, new GroupOutput(terminal, output.json()), dryRun);
        Optional<InventoryGroups> all = options.all(new GroupOutput(terminal, output.json()), dryRun);
        if (all.isPresent() && all.get().isCluster()) {
            changeMode(all.get().directory().client(), terminal, options.group());
        } else if (all.isPresent()) {
            all.get().release();
        } else if (!sentinels.isEmpty()) {
            output.run(terminal, () -> release.run(options.group(), votes, Map.of(), sentinels, options.logins()));
        } else if (StatusView.hasGroups(output.call(terminal, () -> Json.parse(client.get("/v1/status"))))) {
            output.run(terminal, () -> release.run(options.group(), votes));
        } else {
            changeMode(client, terminal, options.group());
        }
    }
}
