package io.slotkeeper.cli.quickstart;

import io.slotkeeper.cli.ServerClassPath;
import io.slotkeeper.cli.process.ProcessLauncher;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.coordinator.topology.TopologyOptions;
import io.slotkeeper.core.options.WriteSafety;
import io.slotkeeper.local.FreePorts;
import io.slotkeeper.local.RedisProcessException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code slotkeeper rehearse}: a small cluster with a group of coordinators on free ports, which moves slots with keys,
 * switches over twice, loses its primaries and streams a change, then stops. The classes that this loads go into archives: from these,
 * coordinators and agents start in half the time, and do not stand still while they load what their first change takes. Each of
 * them has an archive of its own, since what is in it stays in memory.
 */
@Command(
        name = "rehearse",
        hidden = true,
        mixinStandardHelpOptions = true,
        description = "Starts a small cluster for a moment, so that servers start faster from then on.")
public final class RehearseCommand implements Callable<Integer> {
    /** They elect a leader: when one dies, its successor must not have to load what that takes. */
    private static final int COORDINATORS = 3;

    private static final int SHARDS = 2;
    private static final int NODES = 2 * SHARDS;

    /** The agents' port comes so many after the coordinators' first one. */
    private static final int AGENT_PORT = 10;

    @Spec
    CommandSpec spec;

    @Option(
            names = "--archive",
            paramLabel = "FILE",
            description = "Notes the classes of this JVM here. It must list them (-XX:DumpLoadedClassList).")
    Path archive;

    @Option(
            names = "--coordinators-archive",
            paramLabel = "FILE",
            description = "Notes those of them here that a coordinator may load.")
    Path coordinatorsArchive;

    @Option(
            names = "--agents-archive",
            paramLabel = "FILE",
            description = "Runs one agent in a JVM of its own, and notes its classes here.")
    Path agentsArchive;

    private final ProcessLauncher launcher;

    /** Runs what the launcher starts. */
    public RehearseCommand(ProcessLauncher launcher) {
        this.launcher = launcher;
    }

    @Override
    public Integer call() {
        Narrator narrator = new Narrator(Terminal.of(spec));
        Optional<AgentApart> apart =
                Optional.ofNullable(agentsArchive).map(file -> new AgentApart(launcher, file, FreePorts.reserve()));
        QuickstartCluster cluster = new QuickstartCluster(
                settings(), apart.map(ProcessLauncher.class::cast).orElse(launcher), narrator);
        Thread closer = new Thread(cluster::close, "rehearse-close");
        Runtime.getRuntime().addShutdownHook(closer);
        try {
            cluster.start();
            new ClusterRehearsal(cluster.client()).play();
        } catch (RedisProcessException e) {
            throw new CommandFailure(ExitCode.FAILED, e.getMessage(), e);
        } finally {
            cluster.close();
        }
        List<ClassArchive> begun = archiveOwn();
        apart.map(AgentApart::archive).ifPresent(begun::add);
        begun.forEach(ClassArchive::await);
        return ExitCode.OK.code();
    }

    private List<ClassArchive> archiveOwn() {
        List<ClassArchive> begun = new ArrayList<>();
        if (archive == null && coordinatorsArchive == null) {
            return begun;
        }
        ClassList loaded = ClassList.takeOwn();
        String classPath = System.getProperty("java.class.path");
        if (archive != null) {
            begun.add(ClassArchive.begin(archive, loaded, classPath));
        }
        if (coordinatorsArchive != null) {
            begun.add(ClassArchive.begin(
                    coordinatorsArchive, loaded.ofCoordinators(), ServerClassPath.COORDINATOR.of(classPath)));
        }
        return begun;
    }

    private static QuickstartSettings settings() {
        return new QuickstartSettings(
                new Topology(SHARDS, 1, FreePorts.reserveBlock(NODES), List.of("a")),
                COORDINATORS,
                new QuickstartPorts(
                        FreePorts.reserveBlock(COORDINATORS),
                        FreePorts.reserveBlock(AGENT_PORT + NODES),
                        FreePorts.reserveBlock(COORDINATORS),
                        0,
                        TopologyOptions.wanted(FreePorts.reserveBlock(COORDINATORS))),
                Optional.empty(),
                Duration.ofSeconds(1),
                false,
                WriteSafety.LEASE,
                new QuickstartSettings.Redis(Optional.empty(), RedisAccess.none()));
    }
}
