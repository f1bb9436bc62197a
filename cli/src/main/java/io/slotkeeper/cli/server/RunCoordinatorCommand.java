package io.slotkeeper.cli.server;

import io.slotkeeper.bus.access.AccessOptions;
import io.slotkeeper.bus.access.ClusterFiles;
import io.slotkeeper.bus.access.ClusterIdentity;
import io.slotkeeper.bus.access.ClusterRole;
import io.slotkeeper.bus.connection.ConnectionManager;
import io.slotkeeper.cli.config.CountConverter;
import io.slotkeeper.cli.config.EnumConverter;
import io.slotkeeper.cli.config.PortConverter;
import io.slotkeeper.cli.process.BackupFile;
import io.slotkeeper.cli.process.ProcessLauncher;
import io.slotkeeper.cli.process.StartingServer;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.DurationConverter;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.coordinator.CoordinatorOptions;
import io.slotkeeper.coordinator.Replacement;
import io.slotkeeper.coordinator.consensus.ConsensusOptions;
import io.slotkeeper.coordinator.topology.TopologyOptions;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.options.DisposableData;
import io.slotkeeper.core.options.ForeignChangePolicy;
import io.slotkeeper.core.options.MigrationOptions;
import io.slotkeeper.core.options.Policies;
import io.slotkeeper.core.options.ShardLoss;
import io.slotkeeper.core.options.SparePolicy;
import io.slotkeeper.core.plan.Grouping;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** {@code slotkeeper coordinator}. */
@Command(
        name = "coordinator",
        description = "Runs a coordinator, which forms the cluster, decides failovers and publishes the slot map.")
public final class RunCoordinatorCommand extends ServerCommand {
    private static final int DEFAULT_SHARDS = 3;
    private static final Pattern IPV4 = Pattern.compile("\\d+(\\.\\d+){3}");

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
            description = "Number of shards of a new cluster, 1 to 500. Default: " + DEFAULT_SHARDS
                    + ", unless the servers run without cluster mode.")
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

    @Option(
            names = "--cluster-name",
            paramLabel = "NAME",
            converter = ClusterNameConverter.class,
            description = "Name that `slotkeeper status` and the dashboard show, up to 63 letters, digits, dots,"
                    + " dashes and underscores. Use the same name on all coordinators.")
    String clusterName;

    @Option(
            names = "--migrate-max-block",
            paramLabel = "DURATION",
            defaultValue = "20ms",
            converter = DurationConverter.class,
            description = "Longest time that one MIGRATE may block a node, 1ms to 1s. Slot copies slow down when"
                    + " client latency exceeds a quarter of this, except at 1s. Default: ${DEFAULT-VALUE}.")
    Duration maxBlock;

    @Option(
            names = "--migrate-sources",
            paramLabel = "N",
            defaultValue = "16",
            converter = CountConverter.Sources.class,
            description = "Maximum shards that send keys at once, 1 to 1000. Default: ${DEFAULT-VALUE}.")
    int sources;

    @Option(
            names = "--migrate-sources-per-target",
            paramLabel = "N",
            defaultValue = "1",
            converter = CountConverter.Sources.class,
            description = "Maximum shards that send keys to one shard at once, 1 to 1000. Default: ${DEFAULT-VALUE}.")
    int sourcesPerTarget;

    @Option(
            names = "--migrate-batch-slots",
            paramLabel = "N",
            defaultValue = "1024",
            converter = CountConverter.BatchSlots.class,
            description = "Maximum slots per migration batch, 1 to 1024. Slots with many keys form smaller"
                    + " batches. Default: ${DEFAULT-VALUE}.")
    int batchSlots;

    @Mixin
    FailoverFlags failover;

    @Option(
            names = "--api-tokens-file",
            paramLabel = "FILE",
            description = "File with `admin TOKEN` and `read TOKEN` lines for REST, the stream and the bridge."
                    + " Required on an address other than loopback, and with certificates.")
    Path apiTokensFile;

    @Option(
            names = "--api-cert-file",
            paramLabel = "FILE",
            description = "Certificate (PEM) that makes REST, the stream and the bridge require TLS.")
    Path apiCertFile;

    @Option(
            names = "--api-key-file",
            paramLabel = "FILE",
            description = "Unencrypted private key (PEM) for --api-cert-file.")
    Path apiKeyFile;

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
        long version = BackupFile.restore(Path.of(restoreArguments.get(1)), new ConsensusOptions(id, group(), dataDir));
        Terminal.of(spec)
                .message("Restored coordinator " + id + " to slot map version " + version
                        + ". Once all coordinators of the group are running, they only observe the nodes. Run"
                        + " `slotkeeper adopt` to manage the nodes again.");
        return 0;
    }

    @Override
    StartingServer start() {
        return launcher.startCoordinator(options());
    }

    /** Only this check rejects a notification code that never occurs. */
    @Override
    void check() {
        notifications.unknownCodesMessage().ifPresent(text -> {
            throw new CommandFailure(ExitCode.USAGE, text);
        });
        options();
    }

    private CoordinatorOptions options() {
        Map<String, String> group = group();
        Optional<ClusterFiles> certificates = membership.certificates();
        List<String> missing = new ArrayList<>();
        if (certificates.isEmpty()) {
            missing.add("certificates");
        }
        if (apiTokensFile == null) {
            missing.add("tokens");
        }
        AccessOptions access =
                apiAccess(apiTokensFile, apiCertFile, apiKeyFile, membership.mayBeOpen() && !missing.isEmpty());
        TopologyOptions topologyPort = topology.options(access);
        requireDistinctPorts(group.get(id), topologyPort, certificates.isEmpty());
        // Agents with a Redis password need certificates, so certificates mean that there may be a password.
        membership.requireClosed(
                "--for-coordinator " + id,
                missing,
                Optional.of("its agents or clients must authenticate")
                        .filter(_ -> certificates.isPresent()
                                || topologyPort.access().passwords().isPresent()));
        return new CoordinatorOptions(
                id,
                membership.host,
                httpPort,
                clusterPort,
                membership.seeds,
                group,
                dataDir,
                bridgePort,
                eventBusPort,
                standbySite,
                replacement(),
                drills.permission(),
                access,
                certificates.map(files -> ClusterIdentity.read(files, ClusterRole.COORDINATOR)),
                topologyPort,
                notifications.options(),
                control(),
                Optional.ofNullable(clusterName));
    }

    private ControlOptions control() {
        long blockMillis = maxBlock.toMillis();
        if (blockMillis < 1 || blockMillis > 1000) {
            throw usageError("--migrate-max-block " + blockMillis + "ms is out of range: use 1ms to 1s.");
        }
        ControlOptions sized = failover.control(shards == null ? DEFAULT_SHARDS : shards, replicas);
        Policies policies = new Policies(
                failover.writeSafety,
                new ShardLoss(shardLost == ShardLost.REASSIGN, reassignAfter.toMillis()),
                foreignChange,
                spares,
                grouping,
                uncleanRecovery,
                backupMaxAge.toMillis(),
                new DisposableData(Set.copyOf(allowDataLoss)));
        return new ControlOptions(
                sized.desiredSize(),
                shards != null && sized.clusterExpected(),
                sized.detection(),
                sized.failover()
                        .withMinIntervalMillis(failoverMinInterval.toMillis())
                        .withPromotePartitioned(promotePartitioned),
                lease.toMillis(),
                policies,
                adopt,
                sized.warmUpRounds(),
                new MigrationOptions(
                        batchSlots, sized.migration().batchesPerPair(), sourcesPerTarget, sources, blockMillis));
    }

    private void requireDistinctPorts(String raftAddress, TopologyOptions topologyPort, boolean hasEventBus) {
        Map<Integer, String> ports = new HashMap<>();
        claimPort(ports, "--cluster-port", clusterPort);
        claimPort(ports, "the control port (--cluster-port + 10000)", ConnectionManager.controlPortFor(clusterPort));
        claimPort(
                ports,
                peers.isEmpty() ? "--raft-port" : "the entry for " + id + " in --peers",
                Integer.parseInt(raftAddress.substring(raftAddress.lastIndexOf(':') + 1)));
        claimPort(ports, "--http-port", httpPort);
        claimPort(ports, "--bridge-port", bridgePort);
        claimPort(ports, "--event-bus-port", hasEventBus ? eventBusPort : 0);
        // The default topology port is used only if it is free.
        claimPort(ports, "--topology-port", topologyPort.optional() ? 0 : topologyPort.port());
        claimPort(ports, "--topology-outside-port", topologyPort.outsidePort());
    }

    /**
     * Compares {@code --host} with the own entry in {@code --peers}: they must not be different IPv4 addresses, and the host must not belong to
     * another coordinator. Host names are not resolved, because a configuration may be checked on another machine, and a pod's name may not
     * resolve yet.
     */
    @Override
    Optional<String> contradiction() {
        Map<String, String> all = group();
        String own = host(all.get(id));
        String configured = membership.host.replaceAll("[\\[\\]]", "");
        if (own.equalsIgnoreCase(configured) || configured.equals("0.0.0.0")) {
            return Optional.empty();
        }
        boolean bothNumeric =
                IPV4.matcher(own).matches() && IPV4.matcher(configured).matches();
        boolean ofAnother = all.values().stream().anyMatch(peer -> host(peer).equalsIgnoreCase(configured));
        return bothNumeric || ofAnother
                ? Optional.of("--host is " + membership.host + ", but --peers lists " + id + " at " + all.get(id)
                        + ". Use the same address in both, or correct --id.")
                : Optional.empty();
    }

    private static String host(String address) {
        return address.replaceAll(":[^:]*$|[\\[\\]]", "");
    }

    @Override
    String serverName() {
        return "coordinator " + id;
    }

    private Replacement replacement() {
        if (replace) {
            return Replacement.ONCE;
        }
        return replaceWhenEmpty ? Replacement.WHEN_EMPTY : Replacement.NEVER;
    }

    /** Returns the Raft address of every coordinator by ID, including this one. */
    private Map<String, String> group() {
        if (peers.isEmpty()) {
            return Map.of(id, membership.host + ":" + raftPort);
        }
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
        if (!all.containsKey(id)) {
            throw usageError("--peers " + all.keySet() + " does not include this coordinator (--id " + id
                    + "). List every coordinator, including this one.");
        }
        return all;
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

    /** Accepts only names that are safe to print in a terminal. */
    static final class ClusterNameConverter implements ITypeConverter<String> {

        private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{1,63}");

        @Override
        public String convert(String name) {
            if (!NAME.matcher(name).matches()) {
                throw new TypeConversionException("'" + name
                        + "' is not a valid cluster name: use 1 to 63 letters, digits, dots, dashes and underscores");
            }
            return name;
        }
    }
}
