package io.slotkeeper.cli.server;

import io.slotkeeper.agent.RoleHook;
import io.slotkeeper.agent.node.RenamedCommands;
import io.slotkeeper.cli.command.RedisLoginOptions;
import io.slotkeeper.cli.command.RedisTlsOptions;
import io.slotkeeper.cli.config.CountConverter;
import io.slotkeeper.cli.config.PortConverter;
import io.slotkeeper.cli.process.AgentSettings;
import io.slotkeeper.cli.process.ProcessLauncher;
import io.slotkeeper.cli.process.StartingServer;
import io.slotkeeper.cli.process.ZoneFile;
import io.slotkeeper.commandline.DurationConverter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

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

    @Mixin
    LostWritesFlags lostWrites;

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

    @Mixin
    AgentEndpointOptions endpoints;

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
    StartingServer start(ProcessLauncher launcher) {
        if (zoneFile == null) {
            return launcher.startAgent(settings(zone));
        }
        if (!zone.isEmpty()) {
            throw new ParameterException(
                    spec.commandLine(), "--zone and --zone-file cannot be combined. Use only one of them.");
        }
        return ZoneFile.waitFor(zoneFile, ZONE_FILE_TIMEOUT, fileZone -> launcher.startAgent(settings(fileZone)));
    }

    private AgentSettings settings(String nodeZone) {
        return settings(membership, clusterPort, nodeZone);
    }

    /** Returns the settings of the agent in a process that joins the coordinators in the given way. */
    AgentSettings settings(MembershipOptions process, int processPort, String nodeZone) {
        AgentSettings settings = new AgentSettings(
                name,
                process.joinSettings(processPort),
                new AgentSettings.Node(
                        redis,
                        Optional.ofNullable(announce),
                        Optional.ofNullable(outside),
                        Optional.ofNullable(outsideFile),
                        login.access(),
                        tls.tls()),
                nodeZone,
                endpoints.ports(),
                endpoints.access(),
                new AgentSettings.HangTimeouts(hangAfter, busyAfter),
                drills.permission(),
                Optional.ofNullable(group),
                Optional.ofNullable(onRoleChange).map(command -> RoleHook.parse(command, onRoleChangeTimeout)),
                priority == null ? OptionalInt.empty() : OptionalInt.of(priority),
                RenamedCommands.parse(renamed),
                lostWrites.options());
        ListenPorts.requireDistinct(settings);
        process.requireClosed(
                "--for-agent " + name,
                settings.membership().certificates().isEmpty() ? List.of("certificates") : List.of(),
                Optional.of("the server requires a login")
                        .filter(reason ->
                                settings.node().access().password().isPresent() || tls.hasClientCertificate()));
        return settings;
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
