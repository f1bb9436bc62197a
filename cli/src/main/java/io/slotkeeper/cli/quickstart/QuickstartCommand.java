package io.slotkeeper.cli.quickstart;

import io.slotkeeper.cli.config.CountConverter;
import io.slotkeeper.cli.config.PortConverter;
import io.slotkeeper.cli.process.ProcessLauncher;
import io.slotkeeper.cli.server.PreferenceFlags;
import io.slotkeeper.cli.server.WriteSafetyOption;
import io.slotkeeper.commandline.DurationConverter;
import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.commandline.StopSignal;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.coordinator.topology.TopologyOptions;
import io.slotkeeper.core.protocol.GroupReport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code slotkeeper quickstart}. */
@Command(
        name = "quickstart",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Runs a whole cluster on this machine: redis-server processes, their agents and a"
                + " coordinator. Prints READY and the URL once it is writable; Ctrl-C stops everything.")
public final class QuickstartCommand implements Callable<Integer> {
    private static final int CLUSTER_SHARDS = 3;
    private static final int CLUSTER_REPLICAS = 1;
    private static final int GROUP_REPLICAS = 2;

    @Spec
    CommandSpec spec;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "YAML file whose keys are flag names without the leading dashes. Default:"
                    + " SLOTKEEPER_CONFIG, if set.")
    Path config;

    @Option(
            names = "--standalone",
            fallbackValue = "true",
            description = "Runs the group " + GroupReport.DEFAULT_NAME + " instead of a cluster: one primary and its"
                    + " replicas without cluster mode, for Sentinel clients.")
    boolean standalone;

    @Option(
            names = "--shards",
            paramLabel = "N",
            converter = CountConverter.Shards.class,
            description = "Number of shards, 1 to 500. Default: " + CLUSTER_SHARDS + ".")
    Integer shards;

    @Option(
            names = "--replicas",
            paramLabel = "N",
            converter = CountConverter.Replicas.class,
            description = "Replicas per shard, 0 to 5. Default: " + CLUSTER_REPLICAS + ", or " + GROUP_REPLICAS
                    + " with --standalone.")
    Integer replicas;

    @Option(
            names = "--redis-port",
            paramLabel = "PORT",
            defaultValue = "7000",
            converter = PortConverter.class,
            description = "First of the consecutive Redis ports. A cluster node also uses its port + 10000."
                    + " Default: ${DEFAULT-VALUE}.")
    int redisPort;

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
            description = "Hazelcast membership port. The agents use this port + 10. Default: ${DEFAULT-VALUE}.")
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
            names = "--topology-port",
            paramLabel = "PORT",
            converter = PortConverter.OrZero.class,
            description = "Port for topology discovery by Redis Cluster and Sentinel clients; 0 disables it."
                    + " Default: 26379, if free.")
    Integer topologyPort;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "Directory that keeps the data, slot map and history across restarts. Default: a"
                    + " temporary directory.")
    Path dataDir;

    @Option(
            names = "--coordinators",
            paramLabel = "N",
            defaultValue = "1",
            converter = CoordinatorCount.class,
            description = "Number of coordinators: 1, 3 or 5. They use consecutive ports. Default: ${DEFAULT-VALUE}.")
    int coordinators;

    @Option(
            names = "--restart-delay",
            paramLabel = "DURATION",
            defaultValue = "3s",
            converter = DurationConverter.class,
            description = "Delay before a killed redis-server is restarted. Default: ${DEFAULT-VALUE}.")
    Duration restartDelay;

    @Option(
            names = "--redis-server",
            paramLabel = "PATH",
            description =
                    "redis-server binary, 6.2 or newer. Default: from the PATH, else the one embedded in the tar archive.")
    Path redisServer;

    @Option(
            names = "--redis-password-file",
            paramLabel = "FILE",
            description = "File with the Redis password. Default: SLOTKEEPER_REDIS_PASSWORD, if set.")
    Path redisPasswordFile;

    @Option(
            names = "--zones",
            paramLabel = "ZONE",
            split = ",",
            defaultValue = "a,b,c",
            description = "Comma-separated zones, assigned to the nodes round-robin. Default: ${DEFAULT-VALUE}.")
    List<String> zones;

    @Option(
            names = "--tls",
            fallbackValue = "true",
            description = "Enables mutual TLS between agents and coordinators, with certificates generated in the"
                    + " data directory.")
    boolean tls;

    @Mixin
    WriteSafetyOption writeSafety;

    @Mixin
    PreferenceFlags preference;

    private final ProcessLauncher launcher;

    /** Creates the command, which starts its servers with the given launcher. */
    public QuickstartCommand(ProcessLauncher launcher) {
        this.launcher = launcher;
    }

    @Override
    public Integer call() {
        Terminal terminal = Terminal.of(spec);
        return new QuickstartSession(settings(), launcher, terminal)
                .run(StopSignal.listen())
                .code();
    }

    QuickstartSettings settings() {
        Topology topology = topology();
        if (zones.stream().anyMatch(String::isBlank)) {
            throw new ParameterException(
                    spec.commandLine(), "--zones " + zones + " contains an empty name. Give each zone a name.");
        }
        String preferred = preference.settings().zone();
        if (!preferred.isEmpty() && !zones.contains(preferred)) {
            throw new ParameterException(
                    spec.commandLine(), "--preferred-zone " + preferred + " is not one of --zones " + zones + ".");
        }
        RedisAccess access = RedisAccess.read(null, redisPasswordFile, System.getenv(RedisAccess.VARIABLE));
        return new QuickstartSettings(
                topology,
                coordinators,
                new QuickstartPorts(httpPort, clusterPort, raftPort, bridgePort, TopologyOptions.forPort(topologyPort)),
                Optional.ofNullable(dataDir),
                restartDelay,
                tls,
                writeSafety.value(),
                preference.settings(),
                new QuickstartSettings.Redis(Optional.ofNullable(redisServer), access));
    }

    private Topology topology() {
        if (!standalone) {
            return new Topology(
                    Objects.requireNonNullElse(shards, CLUSTER_SHARDS),
                    Objects.requireNonNullElse(replicas, CLUSTER_REPLICAS),
                    redisPort,
                    zones);
        }
        if (shards != null) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--shards cannot be combined with --standalone, because a group has one primary and no slots."
                            + " Remove one of them.");
        }
        return Topology.group(Objects.requireNonNullElse(replicas, GROUP_REPLICAS), redisPort, zones);
    }

    /**
     * Accepts 1, 3 or 5. Raft needs a quorum, so an even-sized group tolerates no more failures than a group with one
     * member less.
     */
    static final class CoordinatorCount implements picocli.CommandLine.ITypeConverter<Integer> {
        private static final Set<String> ALLOWED = Set.of("1", "3", "5");

        @Override
        public Integer convert(String value) {
            if (!ALLOWED.contains(value)) {
                throw new picocli.CommandLine.TypeConversionException("'" + value
                        + "' is not a supported number of coordinators: use 1, 3 (tolerates one failure) or 5"
                        + " (tolerates two); an even number adds no fault tolerance");
            }
            return Integer.valueOf(value);
        }
    }
}
