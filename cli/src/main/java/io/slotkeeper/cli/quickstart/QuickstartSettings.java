package io.slotkeeper.cli.quickstart;

import io.slotkeeper.cli.config.CountConverter;
import io.slotkeeper.cli.config.PortConverter;
import io.slotkeeper.cli.server.FailoverFlags;
import io.slotkeeper.commandline.DurationConverter;
import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.coordinator.topology.TopologyOptions;
import io.slotkeeper.core.protocol.GroupReport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The flags of a quickstart, and the layout that follows from them. Each further coordinator uses the next port of each kind. */
final class QuickstartSettings {
    /** The address that all processes listen on. */
    static final String HOST = "127.0.0.1";

    /** The agents' port follows those of the coordinators, of which there are at most five. */
    static final int AGENT_PORT_OFFSET = 10;

    private static final int CLUSTER_SHARDS = 3;
    private static final int CLUSTER_REPLICAS = 1;
    private static final int GROUP_REPLICAS = 2;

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
    FailoverFlags failover;

    /** The credentials of the servers, once the command has read them. */
    RedisAccess access = RedisAccess.none();

    /**
     * One node and its agent.
     *
     * @param agent the agent's stable name
     * @param port the Redis port
     * @param zone the failure domain
     */
    record Member(String agent, int port, String zone) {}

    int shards() {
        return standalone ? 1 : Objects.requireNonNullElse(shards, CLUSTER_SHARDS);
    }

    int replicas() {
        return Objects.requireNonNullElse(replicas, standalone ? GROUP_REPLICAS : CLUSTER_REPLICAS);
    }

    /** Returns the nodes in port order. */
    List<Member> members() {
        return IntStream.range(0, shards() * (1 + replicas()))
                .mapToObj(i -> new Member("a" + (i + 1), redisPort + i, zones.get(i % zones.size())))
                .toList();
    }

    /** Returns the address of every coordinator, given the port of the first. */
    List<String> addresses(int firstPort) {
        return IntStream.range(0, coordinators)
                .mapToObj(i -> HOST + ":" + (firstPort + i))
                .toList();
    }

    /** Returns the topology port of the coordinator with this zero-based index. */
    TopologyOptions topologyOf(int index) {
        TopologyOptions first = TopologyOptions.forPort(topologyPort);
        return first.port() == 0 ? first : first.withPort(first.port() + index);
    }

    /** Returns the REST URL of the first coordinator. */
    String url() {
        return "http://" + HOST + ":" + httpPort;
    }

    /**
     * Accepts 1, 3 or 5. Raft needs a quorum, so an even-sized group tolerates no more failures than a group with one
     * member less.
     */
    static final class CoordinatorCount implements ITypeConverter<Integer> {
        private static final Set<String> ALLOWED = Set.of("1", "3", "5");

        @Override
        public Integer convert(String value) {
            if (!ALLOWED.contains(value)) {
                throw new TypeConversionException("'" + value
                        + "' is not a supported number of coordinators: use 1, 3 (tolerates one failure) or 5"
                        + " (tolerates two); an even number adds no fault tolerance");
            }
            return Integer.valueOf(value);
        }
    }
}
