package io.slotkeeper.cli.command;

import io.slotkeeper.cli.setup.InventoryGroups;
import io.slotkeeper.cli.setup.inventory.SetupDirectory;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.procedures.redis.NodeAddress;
import io.slotkeeper.procedures.sentinel.Addresses;
import io.slotkeeper.procedures.sentinel.GroupOutput;
import io.slotkeeper.procedures.sentinel.SentinelLogins;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags of {@code adopt} and {@code release} that name a group and its Sentinels. */
final class SentinelOptions {
    @Option(
            names = "--group",
            paramLabel = "NAME",
            description = "Group of servers without cluster mode. Default: the only group that qualifies.")
    String group;

    @Option(
            names = "--sentinel",
            paramLabel = "HOST:PORT",
            split = ",",
            arity = "1..*",
            description = "Comma-separated Sentinels. adopt needs one and finds the others; release needs all.")
    List<String> sentinels = List.of();

    @Option(
            names = "--all",
            paramLabel = "DIR",
            description =
                    "Acts on all groups, or the cluster, of this directory of `slotkeeper setup`, with its Sentinels, logins and admin token.")
    Path setupDirectory;

    @Mixin
    SentinelLoginOptions login;

    Optional<String> group() {
        return Optional.ofNullable(group);
    }

    /** Returns the addresses. An invalid one is not quoted, because it may be a URL with a password. */
    List<NodeAddress> addresses() {
        return sentinels.stream()
                .map(text -> Addresses.parse(text)
                        .orElseThrow(() -> new CommandFailure(
                                ExitCode.USAGE,
                                "--sentinel must be HOST:PORT, such as 10.0.0.1:26379, with a port of 1 to 65535.")))
                .toList();
    }

    SentinelLogins logins() {
        return login.logins();
    }

    Optional<InventoryGroups> all(GroupOutput output, boolean dryRun) {
        if (setupDirectory != null && !sentinels.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.USAGE, "--all takes the Sentinels from the inventory. Leave out --sentinel.");
        }
        return Optional.ofNullable(setupDirectory)
                .map(path -> new InventoryGroups(
                        SetupDirectory.of(path), group(), logins().servers().tls(), output, dryRun));
    }
}
