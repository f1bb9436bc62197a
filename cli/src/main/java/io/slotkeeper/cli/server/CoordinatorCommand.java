package io.slotkeeper.cli.server;

import io.slotkeeper.bus.access.AccessOptions;
import io.slotkeeper.cli.config.ConstantConverter;
import io.slotkeeper.cli.config.CountConverter;
import io.slotkeeper.cli.config.PortConverter;
import io.slotkeeper.cli.process.BackupFile;
import io.slotkeeper.cli.process.CoordinatorSettings;
import io.slotkeeper.cli.process.ProcessLauncher;
import io.slotkeeper.cli.process.Starting;
import io.slotkeeper.commandline.DurationConverter;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.coordinator.Replacement;
import io.slotkeeper.core.options.ForeignChangePolicy;
import io.slotkeeper.core.options.SparePolicy;
import io.slotkeeper.core.plan.Grouping;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code slotkeeper coordinator}. */
@Command(
        name = "coordinator",
        description = "Runs a coordinator: forms the cluster, decides failovers, publishes the slot map.")
public final class CoordinatorCommand extends ServerCommand {
    @Option(
            names = "--id",
            paramLabel = "ID",
            defaultValue = "c1",
            description = "Stable name, unique among the coordinators. Default: ${DEFAULT-VALUE}.")
    String id;

    @Option(
            names = "--http-port",
            paramLabel = "PORT",
            defaultValue = "8080",
            converter = PortConverter.class,
            description = "REST, WebSocket, metrics. Default: ${DEFAULT-VALUE}.")
    int httpPort;

    @Option(
            names = "--cluster-port",
            paramLabel = "PORT",
            defaultValue = "5701",
            converter = PortConverter.class,
            description = "Membership. Default: ${DEFAULT-VALUE}.")
    int clusterPort;

    @Option(
            names = "--raft-port",
            paramLabel = "PORT",
            defaultValue = "6701",
            converter = PortConverter.class,
            description = "Consensus. Default: ${DEFAULT-VALUE}.")
    int raftPort;

    @Option(
            names = "--bridge-port",
            paramLabel = "PORT",
            defaultValue = "0",
            converter = PortConverter.OrOff.class,
            description = "TCP bridge of the event bus; 0: none. Default: ${DEFAULT-VALUE}.")
    int bridgePort;

    @Option(
            names = "--event-bus-port",
            paramLabel = "PORT",
            defaultValue = "0",
            converter = PortConverter.OrOff.class,
            description =
                    "Event bus, for clustered Vert.x applications; not open with --cluster-ca-file. 0: any free port."
                            + " Default: ${DEFAULT-VALUE}.")
    int eventBusPort;

    @Option(
            names = "--peers",
            paramLabel = "ID=HOST:PORT",
            split = ",",
            description =
                    "Raft address of every coordinator of a new group, this one included; repeatable, or a comma list."
                            + " Later the group is what `slotkeeper coordinator list` shows. Without it: this one alone.")
    List<String> peers = List.of();

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            required = true,
            description = "Holds the Raft log and its snapshots; created when missing.")
    Path dataDir;

    @Option(
            names = "--replace",
            fallbackValue = "true",
            description =
                    "Stands in for the coordinator of this --id whose data directory is lost for good: takes the log"
                            + " from the others and votes only then. Needs an empty --data-dir and a group of 3 or 5.")
    boolean replace;

    @Option(
            names = "--replace-when-empty",
            fallbackValue = "true",
            description =
                    "As --replace at every start that finds --data-dir empty, and nothing otherwise. Only where a volume"
                            + " comes back whole or is lost for good, as in Kubernetes; needs a group of 3 or 5.")
    boolean replaceWhenEmpty;

    @Option(
            names = "--keep-way-back",
            fallbackValue = "true",
            description =
                    "Writes nothing that the release before could not read, so that all coordinators can go back to it."
                            + " While one of them has this, what is new in the log waits: declared users, settings and"
                            + " functions, longer leases on busy machines, addresses for clients outside, and what lets a move bear two failures at once.")
    boolean keepWayBack;

    @Option(
            names = "--shards",
            paramLabel = "N",
            defaultValue = "3",
            converter = CountConverter.Shards.class,
            description = "Shards to form, 1 to 500; fixed once the cluster is formed. Default: ${DEFAULT-VALUE}.")
    int shards;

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
            description =
                    "Which nodes of a new cluster become one shard. spread: those that share the fewest hosts and zones. names: the"
                            + " agent NAME-S-N is node N of shard S, both from 0, and exactly these are waited for."
                            + " Default: ${DEFAULT-VALUE}.")
    Grouping grouping;

    @Option(
            names = "--adopt",
            fallbackValue = "true",
            description =
                    "Forms no cluster, and touches no node, until `slotkeeper adopt` or `slotkeeper observe` is run."
                            + " --shards and --replicas count for nothing then.")
    boolean adopt;

    @Option(
            names = "--failover-min-interval",
            paramLabel = "DURATION",
            defaultValue = "1s",
            converter = DurationConverter.UpToAnHour.class,
            description = "Shortest time between two unplanned failovers of one shard, 0 to 1h."
                    + " Default: ${DEFAULT-VALUE}.")
    Duration failoverMinInterval;

    @Option(
            names = "--lease",
            paramLabel = "DURATION",
            defaultValue = "1s",
            converter = DurationConverter.class,
            description = "How long a primary may accept writes without a renewal, 500ms to 60s; the same on all"
                    + " coordinators. A silent host is replaced after about 1.3 times this. Default: ${DEFAULT-VALUE}.")
    Duration lease;

    @Option(
            names = "--promote-partitioned",
            paramLabel = "true|false",
            arity = "1",
            defaultValue = "false",
            description =
                    "Replace a primary that neither the leader nor its own agent is heard from, although a replica"
                            + " still reaches it; once its lease is over. Default: ${DEFAULT-VALUE}.")
    boolean promotePartitioned;

    @Mixin
    DrillOptions drills;

    @Option(
            names = "--shard-lost",
            paramLabel = "wait|reassign",
            defaultValue = "wait",
            converter = ShardLostConverter.class,
            description =
                    "What is done when all nodes of a shard are gone. wait: for one to come back. reassign: its slots go"
                            + " to the other shards, and its keys are given up for lost. Default: ${DEFAULT-VALUE}.")
    ShardLost shardLost;

    @Option(
            names = "--reassign-after",
            paramLabel = "DURATION",
            defaultValue = "60s",
            converter = DurationConverter.class,
            description = "How long all nodes of a shard must be gone before its slots are reassigned, 5s to 24h."
                    + " Default: ${DEFAULT-VALUE}.")
    Duration reassignAfter;

    @Option(
            names = "--foreign-change",
            paramLabel = "revert|adopt",
            defaultValue = "revert",
            converter = ForeignChangeConverter.class,
            description =
                    "What is done about slots that somebody moves by other means than Slotkeeper, and about declared users,"
                            + " settings and functions that somebody changes at one node. revert: slots go back to their"
                            + " shard, with their keys, and the node gets what is declared. adopt: slots stay, and all nodes"
                            + " get the change. Default: ${DEFAULT-VALUE}.")
    ForeignChangePolicy foreignChange;

    @Option(
            names = "--spares",
            paramLabel = "wait|replica|shard",
            defaultValue = "wait",
            converter = SparePolicyConverter.class,
            description =
                    "What is done with nodes that are in no shard, once the cluster is formed. wait: nothing until somebody asks"
                            + " for it. replica: they become replicas where one is missing. shard: the same, and when none is"
                            + " missing they form a shard. Default: ${DEFAULT-VALUE}.")
    SparePolicy spares;

    @Parameters(
            arity = "0..2",
            paramLabel = "[restore FILE]",
            hideParamSyntax = true,
            description =
                    "Does not run: makes --data-dir, which must be empty, from a file that `slotkeeper coordinator"
                            + " backup` wrote. The same file for every coordinator of a group.")
    List<String> instead = List.of();

    @Mixin
    MigrationFlags migration;

    @Mixin
    WriteSafetyOption writeSafety;

    @Mixin
    ApiAccessOptions apiAccess;

    @Mixin
    TopologyPortOptions topology;

    @Mixin
    NotificationFlags notifications;

    @Mixin
    MembershipOptions membership;

    /** Runs what the launcher starts. */
    public CoordinatorCommand(ProcessLauncher launcher) {
        super(launcher);
    }

    @Override
    public Integer call() {
        return instead.isEmpty() ? super.call() : restore();
    }

    private int restore() {
        if (instead.size() != 2 || !instead.get(0).equals("restore")) {
            throw usage("'" + String.join(" ", instead) + "' is nothing that a coordinator does: write restore FILE, or"
                    + " flags only to run it.");
        }
        long version = BackupFile.restore(Path.of(instead.get(1)), settings());
        Terminal.of(spec)
                .message("Coordinator " + id + " begins at version " + version
                        + " of the slot map. Once all of its group"
                        + " run, they observe the nodes; `slotkeeper adopt` puts them in charge.");
        return 0;
    }

    @Override
    Starting start(ProcessLauncher with) {
        return with.startCoordinator(settings());
    }

    @Override
    String what() {
        return "coordinator " + id;
    }

    private CoordinatorSettings settings() {
        Map<String, String> all = peers.isEmpty() ? Map.of(id, membership.host + ":" + raftPort) : peersById();
        if (!all.containsKey(id)) {
            throw usage("--peers " + all.keySet() + " does not name this coordinator, --id " + id
                    + ". List every coordinator, this one included.");
        }
        AccessOptions access = apiAccess.access();
        return new CoordinatorSettings(
                id,
                membership.with(clusterPort),
                new CoordinatorSettings.Ports(httpPort, raftPort, bridgePort, eventBusPort),
                all,
                dataDir,
                replacement(),
                keepWayBack,
                new CoordinatorSettings.Wanted(
                        shards,
                        replicas,
                        grouping,
                        adopt,
                        failoverMinInterval,
                        new CoordinatorSettings.Silence(lease, promotePartitioned, writeSafety.value()),
                        new CoordinatorSettings.Loss(shardLost == ShardLost.REASSIGN, reassignAfter),
                        new CoordinatorSettings.Differences(foreignChange, spares),
                        migration.options()),
                drills.permission(),
                access,
                topology.options(access),
                notifications.options());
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
            int sign = peer.indexOf('=');
            if (sign < 1) {
                throw usage("--peers: '" + peer + "' is not a coordinator: write ID=HOST:PORT.");
            }
            String address = new MembershipOptions.HostPortConverter().convert(peer.substring(sign + 1));
            String name = peer.substring(0, sign).strip();
            String other = all.put(name, address);
            if (other != null) {
                throw usage("--peers names " + name + " twice, at " + other + " and at " + address
                        + ". Give every coordinator an id of its own.");
            }
        }
        return all;
    }

    private ParameterException usage(String text) {
        return new ParameterException(spec.commandLine(), text);
    }

    /** What is done when all nodes of a shard are gone. */
    enum ShardLost {
        WAIT,
        REASSIGN
    }

    /** Names of policies in lower case. */
    static final class ForeignChangeConverter extends ConstantConverter<ForeignChangePolicy> {
        ForeignChangeConverter() {
            super(ForeignChangePolicy.class, "is no policy for foreign changes");
        }
    }

    /** Names of groupings in lower case. */
    static final class GroupingConverter extends ConstantConverter<Grouping> {
        GroupingConverter() {
            super(Grouping.class, "is no grouping");
        }
    }

    /** Names of policies in lower case. */
    static final class SparePolicyConverter extends ConstantConverter<SparePolicy> {
        SparePolicyConverter() {
            super(SparePolicy.class, "is no policy for spare nodes");
        }
    }

    /** Names of policies in lower case. */
    static final class ShardLostConverter extends ConstantConverter<ShardLost> {
        ShardLostConverter() {
            super(ShardLost.class, "is no policy for lost shards");
        }
    }
}
