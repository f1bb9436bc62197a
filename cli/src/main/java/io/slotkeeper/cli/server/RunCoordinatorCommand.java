package io.slotkeeper.cli.server;

import io.slotkeeper.bus.access.AccessOptions;
import io.slotkeeper.cli.config.CountConverter;
import io.slotkeeper.cli.config.EnumConverter;
import io.slotkeeper.cli.config.PortConverter;
import io.slotkeeper.cli.process.BackupFile;
import io.slotkeeper.cli.process.CoordinatorSettings;
import io.slotkeeper.cli.process.ProcessLauncher;
import io.slotkeeper.cli.process.StartingServer;
import io.slotkeeper.commandline.DurationConverter;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.coordinator.Replacement;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.options.DisposableData;
import io.slotkeeper.core.options.ForeignChangePolicy;
import io.slotkeeper.core.options.SparePolicy;
import io.slotkeeper.core.plan.Grouping;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code slotkeeper coordinator}. */
@Command(
        name = "coordinator",
        description = "Runs a coordinator, which forms the cluster, decides failovers and publishes the slot map.")
public final class RunCoordinatorCommand extends ServerCommand {
    @Option(
            names = "--id",
            paramLabel = "ID",
            defaultValue = "c1",
            description = "Unique, stable coordinator name. Default: ${DEFAULT-VALUE}.")
    String id;

    @Option(
            names = "--http-port",
            paramLabel = "PORT",
            defaultValue = "8080",
            converter = PortConverter.class,
            description = "Port for REST, WebSocket and metrics. Default: ${DEFAULT-VALUE}.")
    int httpPort;

    @Option(
            names = "--cluster-port",
            paramLabel = "PORT",
            defaultValue = "5701",
            converter = PortConverter.class,
            description = "Hazelcast membership port. Default: ${DEFAULT-VALUE}.")
    int clusterPort;

    @Option(
            names = "--raft-port",
            paramLabel = "PORT",
            defaultValue = "6701",
            converter = PortConverter.class,
            description = "Raft port. Default: ${DEFAULT-VALUE}.")
    int raftPort;

    @Option(
            names = "--bridge-port",
            paramLabel = "PORT",
            defaultValue = "0",
            converter = PortConverter.OrZero.class,
            description = "Port of the event bus TCP bridge; 0 disables it. Default: ${DEFAULT-VALUE}.")
    int bridgePort;

    @Option(
            names = "--event-bus-port",
            paramLabel = "PORT",
            defaultValue = "0",
            converter = PortConverter.OrZero.class,
            description = "Event bus port for clustered Vert.x applications; 0 picks a free port. Closed with"
                    + " --cluster-ca-file. Default: ${DEFAULT-VALUE}.")
    int eventBusPort;

    @Option(
            names = "--peers",
            paramLabel = "ID=HOST:PORT",
            split = ",",
            description = "Comma-separated Raft addresses of all coordinators of a new group, including this one."
                    + " `slotkeeper coordinator list` shows the current group. Default: only this"
                    + " coordinator.")
    List<String> peers = List.of();

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            required = true,
            description = "Directory for the Raft log and snapshots. Created if missing.")
    Path dataDir;

    @Option(
            names = "--replace",
            fallbackValue = "true",
            description = "Replaces the coordinator with this --id after its data directory is lost, and votes"
                    + " only after copying the Raft log from the others. Needs an empty --data-dir and a"
                    + " group of 3 or 5.")
    boolean replace;

    @Option(
            names = "--replace-when-empty",
            fallbackValue = "true",
            description = "Applies --replace whenever --data-dir is empty at startup. Safe only if volumes return"
                    + " intact or never, as in Kubernetes; needs a group of 3 or 5.")
    boolean replaceWhenEmpty;

    @Option(
            names = "--shards",
            paramLabel = "N",
            converter = CountConverter.Shards.class,
            description = "Number of shards of a new cluster, 1 to 500. Default: "
                    + CoordinatorSettings.ClusterSpec.DEFAULT_SHARDS + ", unless the servers run without cluster mode.")
    Integer shards;

    @Option(
            names = "--replicas",
            paramLabel = "N",
            defaultValue = "1",
            converter = CountConverter.Replicas.class,
            description = "Replicas per shard, 0 to 5. Default: ${DEFAULT-VALUE}.")
    int replicas;

    @Option(
            names = "--grouping",
            paramLabel = "spread|names",
            defaultValue = "spread",
            converter = GroupingConverter.class,
            description = "How a new cluster's nodes form shards. spread: across hosts and zones; names: waits"
                    + " for all agents named NAME-S-N (node N of shard S, both from 0)."
                    + " Default: ${DEFAULT-VALUE}.")
    Grouping grouping;

    @Option(
            names = "--adopt",
            fallbackValue = "true",
            description = "Waits for `slotkeeper adopt` or `slotkeeper observe` instead of forming a cluster, and"
                    + " changes no node until then. Ignores --shards and --replicas.")
    boolean adopt;

    @Option(
            names = "--failover-min-interval",
            paramLabel = "DURATION",
            defaultValue = "1s",
            converter = DurationConverter.UpToAnHour.class,
            description = "Minimum time between two failovers of a shard, 0 to 1h. Default: ${DEFAULT-VALUE}.")
    Duration failoverMinInterval;

    @Option(
            names = "--lease",
            paramLabel = "DURATION",
            defaultValue = ControlOptions.DEFAULT_LEASE_MILLIS + "ms",
            converter = DurationConverter.class,
            description = "How long a primary may accept writes without a renewal, 50ms to 60s; use the same"
                    + " value on all coordinators. An unreachable host fails over about 100ms after that. Leases lengthen"
                    + " while renewals are late, and last at least 1s on servers with TLS. Default: ${DEFAULT-VALUE}.")
    Duration lease;

    @Option(
            names = "--promote-partitioned",
            paramLabel = "true|false",
            arity = "1",
            defaultValue = "false",
            description = "Fails over a primary that is partitioned from the leader once its lease expires, even"
                    + " if a replica still reaches it. Default: ${DEFAULT-VALUE}.")
    boolean promotePartitioned;

    @Option(
            names = "--unclean-recovery",
            paramLabel = "true|false",
            arity = "1",
            defaultValue = "false",
            description =
                    "With confirmed writes: continues with the newest data when all nodes of a shard are back after a"
                            + " restart, and none provably has all confirmed writes. The history records the possible loss."
                            + " Default: ${DEFAULT-VALUE}.")
    boolean uncleanRecovery;

    @Option(
            names = "--allow-data-loss",
            paramLabel = "NAME",
            split = ",",
            description =
                    "Comma-separated groups or shards whose data may be lost, such as caches, or `all`. They serve again"
                            + " with the data that is present, even if that is none, instead of waiting for a node or for the operator."
                            + " Default: none.")
    List<String> allowDataLoss = List.of();

    @Option(
            names = "--backup-max-age",
            paramLabel = "DURATION",
            defaultValue = "0",
            converter = DurationConverter.UpToAYear.class,
            description =
                    "Raises BACKUP_OVERDUE when the newest good backup of the cluster or of a group is older than this, such"
                            + " as 26h; 0 for never. Default: ${DEFAULT-VALUE}.")
    Duration backupMaxAge;

    @Option(
            names = "--standby-site",
            paramLabel = "ZONE",
            defaultValue = "",
            description =
                    "Makes this coordinator and its --peers the standby coordinators of that zone, until `slotkeeper site promote`."
                            + " The seeds of all processes must name the coordinators of both sites.")
    String standbySite;

    @Mixin
    DrillOptions drills;

    @Option(
            names = "--shard-lost",
            paramLabel = "wait|reassign",
            defaultValue = "wait",
            converter = ShardLostConverter.class,
            description =
                    "Policy when all nodes of a cluster's shard are down. wait: for a node to return; reassign: give"
                            + " its slots to the other shards, losing the keys. Default: ${DEFAULT-VALUE}.")
    ShardLost shardLost;

    @Option(
            names = "--reassign-after",
            paramLabel = "DURATION",
            defaultValue = "60s",
            converter = DurationConverter.class,
            description = "How long a shard must be down before its slots are reassigned, 5s to 24h."
                    + " Default: ${DEFAULT-VALUE}.")
    Duration reassignAfter;

    @Option(
            names = "--foreign-change",
            paramLabel = "revert|adopt",
            defaultValue = "revert",
            converter = ForeignChangeConverter.class,
            description = "Policy for slots, managed users, settings and functions that are changed outside"
                    + " Slotkeeper. revert: undo the change, migrating slots back with their keys; adopt:"
                    + " keep it, on all nodes. Default: ${DEFAULT-VALUE}.")
    ForeignChangePolicy foreignChange;

    @Option(
            names = "--spares",
            paramLabel = "wait|replica|shard",
            defaultValue = "wait",
            converter = SparePolicyConverter.class,
            description = "Policy for spare nodes of a formed cluster. wait: leave them unused; replica: replace"
                    + " missing replicas; shard: also form new shards from the rest."
                    + " Default: ${DEFAULT-VALUE}.")
    SparePolicy spares;

    @Parameters(
            arity = "0..2",
            paramLabel = "[restore FILE]",
            hideParamSyntax = true,
            description = "Fills the empty --data-dir from a `slotkeeper coordinator backup` file, then exits."
                    + " Use the same file for every coordinator of the group.")
    List<String> restoreArguments = List.of();

    @Mixin
    ClusterNameOption clusterName;

    @Mixin
    MigrationFlags migration;

    @Mixin
    WriteSafetyOption writeSafety;

    @Mixin
    PreferenceFlags preference;

    @Mixin
    ApiAccessOptions apiAccess;

    @Mixin
    TopologyPortOptions topology;

    @Mixin
    NotificationFlags notifications;

    @Mixin
    MembershipOptions membership;

    /** Creates the command, which starts its coordinator with the given launcher. */
    public RunCoordinatorCommand(ProcessLauncher launcher) {
        super(launcher);
    }

    @Override
    public Integer call() {
        return restoreArguments.isEmpty() ? super.call() : restore();
    }

    private int restore() {
        if (restoreArguments.size() != 2 || !restoreArguments.get(0).equals("restore")) {
            throw usageError("'" + String.join(" ", restoreArguments)
                    + "' is not a valid argument: use restore FILE, or only flags to run the coordinator.");
        }
        long version = BackupFile.restore(Path.of(restoreArguments.get(1)), settings());
        Terminal.of(spec)
                .message("Restored coordinator " + id + " to slot map version " + version
                        + ". Once all coordinators of the group are running, they only observe the nodes. Run"
                        + " `slotkeeper adopt` to manage the nodes again.");
        return 0;
    }

    @Override
    StartingServer start(ProcessLauncher launcher) {
        CoordinatorSettings settings = settings();
        ListenPorts.requireDistinct(settings, peers.isEmpty() ? "--raft-port" : "the entry for " + id + " in --peers");
        // Agents with a Redis password need certificates, so certificates mean that there may be a password.
        membership.requireClosed(
                "--for-coordinator " + id,
                missingProtections(),
                Optional.of("its agents or clients must authenticate")
                        .filter(reason -> settings.membership().certificates().isPresent()
                                || settings.topology().access().passwords().isPresent()));
        return launcher.startCoordinator(settings);
    }

    private List<String> missingProtections() {
        List<String> missing = new ArrayList<>();
        if (membership.joinSettings(clusterPort).certificates().isEmpty()) {
            missing.add("certificates");
        }
        if (apiAccess.apiTokensFile == null) {
            missing.add("tokens");
        }
        return missing;
    }

    @Override
    Optional<String> contradiction() {
        Map<String, String> all = peersById();
        return all.containsKey(id) ? OwnPeerAddress.contradiction(id, membership.host, all) : Optional.empty();
    }

    @Override
    String serverName() {
        return "coordinator " + id;
    }

    private CoordinatorSettings settings() {
        Map<String, String> all = peers.isEmpty() ? Map.of(id, membership.host + ":" + raftPort) : peersById();
        if (!all.containsKey(id)) {
            throw usageError("--peers " + all.keySet() + " does not include this coordinator (--id " + id
                    + "). List every coordinator, including this one.");
        }
        AccessOptions access =
                apiAccess.access(membership.mayBeOpen() && !missingProtections().isEmpty());
        return new CoordinatorSettings(
                id,
                membership.joinSettings(clusterPort),
                new CoordinatorSettings.Ports(httpPort, raftPort, bridgePort, eventBusPort),
                all,
                dataDir,
                replacement(),
                new CoordinatorSettings.ClusterSpec(
                        shards == null ? OptionalInt.empty() : OptionalInt.of(shards),
                        replicas,
                        grouping,
                        adopt,
                        failoverMinInterval,
                        new CoordinatorSettings.FencingSettings(
                                lease, promotePartitioned, writeSafety.value(), uncleanRecovery),
                        new CoordinatorSettings.ShardLossSettings(
                                shardLost == ShardLost.REASSIGN,
                                reassignAfter,
                                new DisposableData(Set.copyOf(allowDataLoss))),
                        new CoordinatorSettings.DriftSettings(foreignChange, spares),
                        migration.options(),
                        preference.settings(),
                        backupMaxAge),
                drills.permission(),
                access,
                topology.options(access),
                notifications.options(),
                clusterName.value(),
                standbySite);
    }

    private Replacement replacement() {
        if (replace) {
            return Replacement.ONCE;
        }
        return replaceWhenEmpty ? Replacement.WHEN_EMPTY : Replacement.NEVER;
    }

    private Map<String, String> peersById() {
        Map<String, String> all = new TreeMap<>();
        for (String peer : peers) {
            int separator = peer.indexOf('=');
            if (separator < 1) {
                throw usageError("--peers: '" + peer + "' is not a valid coordinator: use ID=HOST:PORT.");
            }
            String address = new MembershipOptions.HostPortConverter().convert(peer.substring(separator + 1));
            String name = peer.substring(0, separator).strip();
            String other = all.put(name, address);
            if (other != null) {
                throw usageError("--peers lists " + name + " twice, at " + other + " and at " + address
                        + ". Give every coordinator a unique ID.");
            }
        }
        return all;
    }

    private ParameterException usageError(String text) {
        return new ParameterException(spec.commandLine(), text);
    }

    /** The policy for a shard whose nodes are all down. */
    enum ShardLost {
        WAIT,
        REASSIGN
    }

    /** Parses {@code --foreign-change}. */
    static final class ForeignChangeConverter extends EnumConverter<ForeignChangePolicy> {
        ForeignChangeConverter() {
            super(ForeignChangePolicy.class, "is not a policy for foreign changes");
        }
    }

    /** Parses {@code --grouping}. */
    static final class GroupingConverter extends EnumConverter<Grouping> {
        GroupingConverter() {
            super(Grouping.class, "is not a grouping");
        }
    }

    /** Parses {@code --spares}. */
    static final class SparePolicyConverter extends EnumConverter<SparePolicy> {
        SparePolicyConverter() {
            super(SparePolicy.class, "is not a policy for spare nodes");
        }
    }

    /** Parses {@code --shard-lost}. */
    static final class ShardLostConverter extends EnumConverter<ShardLost> {
        ShardLostConverter() {
            super(ShardLost.class, "is not a policy for lost shards");
        }
    }

    @Override
    MembershipOptions membership() {
        return membership;
    }
}
