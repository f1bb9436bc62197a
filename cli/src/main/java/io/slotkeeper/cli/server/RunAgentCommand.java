package io.slotkeeper.cli.server;

import io.slotkeeper.agent.AgentEndpoints;
import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.LostWritesOptions;
import io.slotkeeper.agent.OutsideAddress;
import io.slotkeeper.agent.RoleHook;
import io.slotkeeper.agent.node.AgentTiming;
import io.slotkeeper.agent.node.Announce;
import io.slotkeeper.agent.node.Credentials;
import io.slotkeeper.agent.node.RedisAddress;
import io.slotkeeper.agent.node.RedisTls;
import io.slotkeeper.agent.node.RenamedCommands;
import io.slotkeeper.agent.node.Secret;
import io.slotkeeper.bus.BusOptions;
import io.slotkeeper.bus.access.AccessOptions;
import io.slotkeeper.cli.command.RedisLoginOptions;
import io.slotkeeper.cli.command.RedisTlsOptions;
import io.slotkeeper.cli.config.ByteSizeConverter;
import io.slotkeeper.cli.config.CountConverter;
import io.slotkeeper.cli.config.PortConverter;
import io.slotkeeper.cli.process.ProcessLauncher;
import io.slotkeeper.cli.process.StartingServer;
import io.slotkeeper.cli.process.ZoneFile;
import io.slotkeeper.commandline.DurationConverter;
import io.slotkeeper.commandline.RedisAccess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code slotkeeper agent}. */
@Command(
        name = "agent",
        description = "Runs the sidecar of one Redis node. It monitors the node, sends heartbeats and"
                + " executes the leader's commands.")
public final class RunAgentCommand extends ServerCommand {
    private static final Duration ZONE_FILE_TIMEOUT = Duration.ofSeconds(30);

    @Option(
            names = "--name",
            paramLabel = "NAME",
            required = true,
            description = "Unique agent name. Keep it the same across restarts of agent and node.")
    String name;

    @Option(
            names = "--redis",
            paramLabel = "ADDRESS",
            defaultValue = "127.0.0.1:6379",
            description = "Address of the node: HOST:PORT or unix:/PATH. Default: ${DEFAULT-VALUE}.")
    String redis;

    @Option(
            names = "--group",
            paramLabel = "NAME",
            description = "Group of a server without cluster mode, which is also its Sentinel master name."
                    + " Default: the agent detects the mode, and such a server joins the group mymaster.")
    String group;

    @Option(
            names = "--announce",
            paramLabel = "HOST:PORT[@BUSPORT]",
            description = "Address that clients and other nodes use, if not --redis. Required with a Unix socket.")
    String announce;

    @Option(
            names = "--outside",
            paramLabel = "HOST:PORT",
            description = "Additional address in the slot map, for clients behind NAT or a load balancer."
                    + " Default: the node's cluster-announce-hostname, if set.")
    String outside;

    @Option(
            names = "--outside-file",
            paramLabel = "FILE",
            description =
                    "File with the address for --outside, which it overrides. It is read again while the agent runs.")
    Path outsideFile;

    @Option(
            names = "--zone",
            paramLabel = "ZONE",
            defaultValue = "",
            description = "Failure domain of the node. A primary and its replicas are spread across zones.")
    String zone;

    @Option(
            names = "--zone-file",
            paramLabel = "FILE",
            description = "File with the zone, such as a Kubernetes downward API file. The agent waits up to 30s"
                    + " for its content.")
    Path zoneFile;

    @Option(
            names = "--priority",
            paramLabel = "N",
            converter = CountConverter.Priority.class,
            description = "Promotion priority, 0 to 999999999. As in Redis, a lower number is preferred, and 0 means"
                    + " never automatically. Default: the server's replica-priority.")
    Integer priority;

    @Option(
            names = "--rename-command",
            paramLabel = "NAME=NEW",
            split = ",",
            description =
                    "New names of commands that redis.conf renames, the same on all servers. Set it in the config file,"
                            + " because other users can read a command line.")
    List<String> renamed = List.of();

    @Option(
            names = "--lost-writes-dir",
            paramLabel = "DIR",
            description = "Folder for the writes that a failover loses. Default: systemd's state directory, or else"
                    + " slotkeeper-lost-writes in the server's directory.")
    Path lostWritesDir;

    @Option(
            names = "--lost-writes-max-size",
            paramLabel = "SIZE",
            defaultValue = "256M",
            converter = ByteSizeConverter.class,
            description = "Total size of the saved lost writes; 0 saves none. Default: ${DEFAULT-VALUE}.")
    long lostWritesMaxSize;

    @Option(
            names = "--lost-writes-max-age",
            paramLabel = "DURATION",
            defaultValue = "168h",
            converter = DurationConverter.UpToAYear.class,
            description = "Age at which saved lost writes are deleted. Default: ${DEFAULT-VALUE}.")
    Duration lostWritesMaxAge;

    @Option(
            names = "--lost-writes-timeout",
            paramLabel = "DURATION",
            defaultValue = "10s",
            converter = DurationConverter.class,
            description =
                    "How long saving lost writes may delay the rejoin of a former primary. Default: ${DEFAULT-VALUE}.")
    Duration lostWritesTimeout;

    @Option(
            names = "--cluster-port",
            paramLabel = "PORT",
            defaultValue = "5711",
            converter = PortConverter.class,
            description = "Hazelcast membership port, unique per agent on a host. Default: ${DEFAULT-VALUE}.")
    int clusterPort;

    @Option(
            names = "--hang-after",
            paramLabel = "DURATION",
            defaultValue = "1s",
            converter = DurationConverter.class,
            description = "Time without a reply after which the node is reported as unresponsive."
                    + " Default: ${DEFAULT-VALUE}.")
    Duration hangAfter;

    @Option(
            names = "--busy-after",
            paramLabel = "DURATION",
            defaultValue = "30s",
            converter = DurationConverter.class,
            description = "Time without a reply after which even a running node counts as hung. A command other than"
                    + " a script gets twice as long. Must exceed --hang-after. Default: ${DEFAULT-VALUE}.")
    Duration busyAfter;

    @Option(
            names = "--on-role-change",
            paramLabel = "COMMAND",
            description = "Program to run, without a shell, when the node's role changes. It gets three more"
                    + " arguments: the role (primary, replica or none), the group and the agent's name.")
    String onRoleChange;

    @Option(
            names = "--on-role-change-timeout",
            paramLabel = "DURATION",
            defaultValue = "5s",
            converter = DurationConverter.class,
            description = "Time after which that program is killed. Default: ${DEFAULT-VALUE}.")
    Duration onRoleChangeTimeout;

    @Option(
            names = "--http-port",
            paramLabel = "PORT",
            defaultValue = "0",
            converter = PortConverter.OrZero.class,
            description = "Port for health and metrics; 0 disables it. Default: ${DEFAULT-VALUE}.")
    int httpPort;

    @Option(
            names = "--peer-lease-port",
            paramLabel = "PORT",
            defaultValue = "0",
            converter = PortConverter.OrZero.class,
            description = "Port on which the shard's agents renew the primary's lease while no coordinator is"
                    + " reachable; 0 picks a free port. Default: ${DEFAULT-VALUE}.")
    int peerLeasePort;

    @Option(
            names = "--migration-port",
            paramLabel = "PORT",
            defaultValue = "0",
            converter = PortConverter.OrZero.class,
            description = "Port that receives keys by MIGRATE, to finish slot migrations started by other tools;"
                    + " 0 picks a free port. Default: ${DEFAULT-VALUE}.")
    int migrationPort;

    @Option(
            names = "--api-tokens-file",
            paramLabel = "FILE",
            description = "File with the tokens that /metrics accepts; the coordinators' file works. Default: no"
                    + " authentication.")
    Path apiTokensFile;

    @Option(
            names = "--api-cert-file",
            paramLabel = "FILE",
            description = "Certificate (PEM) that enables TLS on the HTTP port.")
    Path apiCertFile;

    @Option(
            names = "--api-key-file",
            paramLabel = "FILE",
            description = "Unencrypted private key (PEM) for --api-cert-file.")
    Path apiKeyFile;

    @Mixin
    RedisLoginOptions login;

    @Mixin
    RedisTlsOptions tls;

    @Mixin
    DrillOptions drills;

    @Mixin
    MembershipOptions membership;

    /** Creates the command, which starts its agent with the given launcher. */
    public RunAgentCommand(ProcessLauncher launcher) {
        super(launcher);
    }

    @Override
    StartingServer start() {
        return hasZoneFile()
                ? ZoneFile.waitFor(
                        zoneFile, ZONE_FILE_TIMEOUT, fileZone -> StartingServer.validating(() -> startIn(fileZone)))
                : startIn(zone);
    }

    @Override
    void check() {
        options(membership, membership.agentBus(name, hasZoneFile() ? "" : zone, clusterPort));
    }

    private boolean hasZoneFile() {
        if (zoneFile != null && !zone.isEmpty()) {
            throw usageError("--zone and --zone-file cannot be combined. Use only one of them.");
        }
        return zoneFile != null;
    }

    private StartingServer startIn(String nodeZone) {
        BusOptions member = membership.agentBus(name, nodeZone, clusterPort);
        return launcher.startAgents(member, List.of(options(membership, member)));
    }

    /** Returns the options of the agent in a process that joins the coordinators in the given way. */
    AgentOptions options(MembershipOptions process, BusOptions member) {
        RedisAccess access = login.access();
        Optional<RedisTls> nodeTls = tls.tls();
        AccessOptions metricsAccess = apiAccess(apiTokensFile, apiCertFile, apiKeyFile, false);
        RedisAddress node = RedisAddress.parse(redis);
        requireDistinctPorts(member, node);
        process.requireCertificates(
                name,
                Optional.of("the server requires a login")
                        .filter(_ -> access.password().isPresent() || tls.hasClientCertificate()));
        return new AgentOptions(
                name,
                node,
                Optional.ofNullable(announce).map(RunAgentCommand::announce),
                outsideFile != null
                        ? OutsideAddress.from(outsideFile)
                        : outside != null ? OutsideAddress.of(outside) : OutsideAddress.NONE,
                member.self().zone(),
                access.password().map(_ -> new Credentials(access.user(), Secret.from(access::currentPassword))),
                nodeTls,
                AgentTiming.defaults().withHangTimeouts(hangAfter, busyAfter),
                new AgentEndpoints(
                        member.host(), httpPort, peerLeasePort, migrationPort, metricsAccess, member.identity()),
                drills.permission(),
                Optional.ofNullable(group),
                Optional.ofNullable(onRoleChange).map(command -> RoleHook.parse(command, onRoleChangeTimeout)),
                priority == null ? OptionalInt.empty() : OptionalInt.of(priority),
                RenamedCommands.parse(renamed),
                lostWrites());
    }

    private void requireDistinctPorts(BusOptions member, RedisAddress node) {
        Map<Integer, String> ports = new HashMap<>();
        claimPort(ports, "--cluster-port", member.port());
        claimPort(ports, "--http-port", httpPort);
        claimPort(ports, "--peer-lease-port", peerLeasePort);
        claimPort(ports, "--migration-port", migrationPort);
        if (redis.startsWith(member.host() + ":")) {
            claimPort(ports, "--redis", node.port());
        }
    }

    private LostWritesOptions lostWrites() {
        Optional<Path> state = Optional.ofNullable(System.getenv("STATE_DIRECTORY"))
                .map(path -> Path.of(path.split(":", 2)[0], "lost-writes"));
        return new LostWritesOptions(
                Optional.ofNullable(lostWritesDir).or(() -> state),
                lostWritesMaxSize,
                lostWritesMaxAge,
                lostWritesTimeout);
    }

    /** Parses {@code host:port} or {@code host:port@busport}. */
    private static Announce announce(String text) {
        int at = text.lastIndexOf('@');
        RedisAddress address = RedisAddress.parse(at < 0 ? text : text.substring(0, at));
        String busPort = at < 0 ? "0" : text.substring(at + 1);
        if (address.isUnix() || !busPort.matches("\\d{1,5}")) {
            throw new IllegalArgumentException(
                    "--announce '" + text + "' is not an address: use HOST:PORT or HOST:PORT@BUSPORT");
        }
        return new Announce(address.host(), address.port(), Integer.parseInt(busPort));
    }

    @Override
    String serverName() {
        return "agent " + name;
    }

    @Override
    MembershipOptions membership() {
        return membership;
    }
}
