package io.slotkeeper.cli.server;

import io.slotkeeper.bus.BusOptions;
import io.slotkeeper.cli.config.PortConverter;
import io.slotkeeper.cli.process.ProcessLauncher;
import io.slotkeeper.cli.process.StartingServer;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code slotkeeper host-agent}. */
@Command(
        name = "host-agent",
        description =
                "Runs the agents of all servers of a host in one process. Servers are added and removed while it runs.")
public final class RunHostAgentCommand extends ServerCommand {
    @Option(
            names = "--name",
            paramLabel = "NAME",
            required = true,
            description = "Unique name of this process, usually that of the host.")
    String name;

    @Option(
            names = "--servers",
            paramLabel = "DIR",
            required = true,
            description =
                    "Directory with a file AGENT.yaml for each server. A file has the settings of `slotkeeper agent`,"
                            + " except those of this command.")
    Path servers;

    @Option(
            names = "--zone",
            paramLabel = "ZONE",
            defaultValue = "",
            description = "Failure domain of the host. A primary and its replicas are spread across zones.")
    String zone;

    @Option(
            names = "--cluster-port",
            paramLabel = "PORT",
            defaultValue = "5710",
            converter = PortConverter.class,
            description = "Hazelcast membership port. Default: ${DEFAULT-VALUE}.")
    int clusterPort;

    @Mixin
    MembershipOptions membership;

    /** Creates the command, which starts its agents with the given launcher. */
    public RunHostAgentCommand(ProcessLauncher launcher) {
        super(launcher);
    }

    @Override
    StartingServer start() {
        BusOptions member = member();
        return new HostAgent(member, new ServerFiles(this, member)).start();
    }

    @Override
    void check() {
        ServerFiles files = new ServerFiles(this, member());
        files.versions().keySet().forEach(files::read);
    }

    private BusOptions member() {
        membership.requireCertificates(name, Optional.empty());
        return membership.agentBus(name, zone, clusterPort);
    }

    @Override
    String serverName() {
        return "host agent " + name;
    }

    @Override
    MembershipOptions membership() {
        return membership;
    }
}
