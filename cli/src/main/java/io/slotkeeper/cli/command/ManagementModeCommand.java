package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.cli.setup.InventoryGroups;
import io.slotkeeper.cli.setup.inventory.SetupDirectory;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.procedures.redis.NodeAddress;
import io.slotkeeper.procedures.sentinel.Addresses;
import io.slotkeeper.procedures.sentinel.GroupOutput;
import io.slotkeeper.procedures.sentinel.GroupRelease;
import io.slotkeeper.procedures.sentinel.SentinelTakeover;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The commands that change the management mode, and wait until the change completes. */
public abstract class ManagementModeCommand extends ClientCommand {
    private static final Duration COMPLETION_TIMEOUT = Duration.ofSeconds(60);

    private static final Set<String> TRANSITIONAL_PHASES = Set.of("taking-over", "handing-back", "waiting");

    @Option(
            names = "--dry-run",
            fallbackValue = "true",
            description = "Only shows what would be done, or what prevents it.")
    boolean dryRun;

    /** Sends the request. A cluster then changes its phase, whereas a group is adopted or observed immediately. */
    final void changeMode(String action, Optional<String> group, String... targetPhases) {
        ObjectNode request = Json.object().put("dryRun", dryRun).put("group", group.orElse(null));
        print(
                () -> client.post("/v1/" + action, request, ELECTION_ALLOWANCE),
                answer -> Stream.of(Json.text(answer.path("text")).split("; ", -1))
                        .forEach(terminal::line));
        if (dryRun) {
            return;
        }
        long deadline = System.nanoTime() + COMPLETION_TIMEOUT.toNanos();
        for (JsonNode status = client.read("/v1/status");
                !Json.isStandalone(status);
                status = client.read("/v1/status")) {
            String phase = Json.text(status.path("phase"));
            if (List.of(targetPhases).contains(phase)) {
                groupOutput().step(Json.text(status.path("text")));
                return;
            }
            if (!TRANSITIONAL_PHASES.contains(phase) || System.nanoTime() >= deadline) {
                throw CommandFailure.failed(
                        "The cluster is now in phase " + phase + ". See `slotkeeper history` for the reason.");
            }
            sleepBeforePoll("Interrupted. The coordinators continue the change; see `slotkeeper status`.");
        }
    }

    final GroupOutput groupOutput() {
        return new GroupOutput(terminal, output.json());
    }

    @Command(
            name = "observe",
            description = "Monitors a running Redis Cluster without changing it. Publishes its slot map and"
                    + " reports what Slotkeeper would do.")
    public static final class ObserveCommand extends ManagementModeCommand {
        @Override
        void run() {
            changeMode("observe", Optional.empty(), "observing");
        }
    }

    @Command(
            name = "adopt",
            description = "Takes over a running Redis Cluster or group without a restart or data migration. Checks it,"
                    + " then disables the cluster's built-in failover, or removes the group from its Sentinels.")
    public static final class AdoptCommand extends ManagementModeCommand {
        @Mixin
        SentinelOptions options;

        @Override
        void run() {
            List<NodeAddress> sentinels = options.addresses();
            Optional<InventoryGroups> all = options.all(groupOutput(), dryRun);
            all.ifPresent(InventoryGroups::awaitAgents);
            if (all.isPresent() && !all.get().isCluster()) {
                all.get().adopt();
            } else if (sentinels.isEmpty()) {
                all.ifPresent(cluster -> client = cluster.directory().client());
                changeMode("adopt", options.group(), "active", "degraded");
            } else {
                SentinelTakeover takeover = new SentinelTakeover(client, options.login.logins(), groupOutput());
                sendAll(() -> takeover.run(options.group(), sentinels, dryRun));
            }
        }
    }

    @Command(
            name = "release",
            description = "Stops managing the cluster or a group, and only observes it. Restores the nodes' original"
                    + " settings. A cluster gets its built-in failover back, and a group can be handed to Sentinels.")
    public static final class ReleaseCommand extends ManagementModeCommand {
        @Mixin
        SentinelOptions options;

        @Option(
                names = "--quorum",
                paramLabel = "N",
                description = "Sentinels that must agree that the primary is down. Default: a majority of --sentinel.")
        Integer quorum;

        @Override
        void run() {
            require(quorum == null || quorum >= 1, "--quorum is " + quorum + "; it must be at least 1.");
            OptionalInt votes = quorum == null ? OptionalInt.empty() : OptionalInt.of(quorum);
            List<NodeAddress> sentinels = options.addresses();
            GroupRelease release = new GroupRelease(client, groupOutput(), dryRun);
            Optional<InventoryGroups> all = options.all(groupOutput(), dryRun);
            if (all.isPresent() && all.get().isCluster()) {
                client = all.get().directory().client();
                changeMode("release", options.group(), "observing");
            } else if (all.isPresent()) {
                all.get().release();
            } else if (!sentinels.isEmpty()) {
                sendAll(() -> release.run(options.group(), votes, Map.of(), sentinels, options.login.logins()));
            } else if (StatusView.hasGroups(send(() -> client.read("/v1/status")))) {
                sendAll(() -> release.run(options.group(), votes));
            } else {
                changeMode("release", options.group(), "observing");
            }
        }
    }

    /** The flags of {@code adopt} and {@code release} that name a group and its Sentinels. */
    static final class SentinelOptions {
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
                    .map(
                            text -> Addresses.parse(text)
                                    .orElseThrow(
                                            () -> new CommandFailure(
                                                    ExitCode.USAGE,
                                                    "--sentinel must be HOST:PORT, such as 10.0.0.1:26379, with a port of 1 to 65535.")))
                    .toList();
        }

        Optional<InventoryGroups> all(GroupOutput output, boolean dryRun) {
            if (setupDirectory != null && !sentinels.isEmpty()) {
                throw new CommandFailure(
                        ExitCode.USAGE, "--all takes the Sentinels from the inventory. Leave out --sentinel.");
            }
            return Optional.ofNullable(setupDirectory)
                    .map(path -> new InventoryGroups(
                            SetupDirectory.of(path),
                            group(),
                            login.logins().servers().tls(),
                            output,
                            dryRun));
        }
    }
}
