package io.slotkeeper.cli.quickstart;

import io.slotkeeper.cli.ServerClassPath;
import io.slotkeeper.cli.process.ProcessLauncher;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.local.FreePorts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code slotkeeper build-cds}: the CDS training run. It starts a small cluster with three coordinators on free ports.
 * The cluster migrates slots with keys, switches over twice, fails over both shards, streams a change, and stops.
 *
 * <p>The classes that this loads are written to CDS archives. With these, coordinators and agents start in half the
 * time, and do not stall on class loading during their first topology change. Coordinators and agents have separate
 * archives, because an archive's content stays in memory.
 */
@Command(
        name = "build-cds",
        hidden = true,
        mixinStandardHelpOptions = true,
        description = "Runs a small cluster briefly to build CDS archives, which make servers start faster.")
public final class BuildCdsCommand implements Callable<Integer> {
    /** Three coordinators hold an election, so the archive contains the classes that a new leader needs. */
    private static final int COORDINATORS = 3;

    private static final int SHARDS = 2;
    private static final int NODES = 2 * SHARDS;

    @Spec
    CommandSpec spec;

    @Option(
            names = "--archive",
            paramLabel = "FILE",
            description = "Archive for all classes of this JVM, which must run with -XX:DumpLoadedClassList.")
    Path archive;

    @Option(
            names = "--coordinators-archive",
            paramLabel = "FILE",
            description = "Archive for the classes of a coordinator.")
    Path coordinatorsArchive;

    @Option(
            names = "--agents-archive",
            paramLabel = "FILE",
            description = "Archive for the classes of an agent, which then runs in its own JVM.")
    Path agentsArchive;

    private final ProcessLauncher launcher;

    /** Creates the command, which starts its servers with the given launcher. */
    public BuildCdsCommand(ProcessLauncher launcher) {
        this.launcher = launcher;
    }

    @Override
    public Integer call() {
        QuickstartConsole console = new QuickstartConsole(Terminal.of(spec));
        Optional<ForkedAgent> forkedAgent = Optional.ofNullable(agentsArchive).map(ForkedAgent::new);
        QuickstartCluster cluster = new QuickstartCluster(settings(), launcher, console);
        forkedAgent.ifPresent(cluster::forkFirstAgent);
        try {
            cluster.start();
            new CdsWorkload(cluster.client()).run();
        } catch (CommandFailure e) {
            forkedAgent.flatMap(ForkedAgent::exitReport).ifPresent(console.terminal()::message);
            throw e;
        } finally {
            cluster.close();
        }
        List<CdsArchive> dumps = dumpOwnClasses();
        forkedAgent.map(ForkedAgent::archive).ifPresent(dumps::add);
        dumps.forEach(CdsArchive::await);
        return ExitCode.OK.code();
    }

    private List<CdsArchive> dumpOwnClasses() {
        List<CdsArchive> dumps = new ArrayList<>();
        if (archive == null && coordinatorsArchive == null) {
            return dumps;
        }
        ClassList loaded = ClassList.consumeOwn();
        String classPath = System.getProperty("java.class.path");
        if (archive != null) {
            dumps.add(CdsArchive.startDump(archive, loaded, classPath));
        }
        if (coordinatorsArchive != null) {
            dumps.add(CdsArchive.startDump(
                    coordinatorsArchive, loaded.forCoordinators(), ServerClassPath.COORDINATOR.resolve(classPath)));
        }
        return dumps;
    }

    private static QuickstartSettings settings() {
        return CommandLine.populateCommand(
                new QuickstartSettings(),
                "--shards=" + SHARDS,
                "--zones=a",
                "--coordinators=" + COORDINATORS,
                "--restart-delay=1s",
                "--redis-port=" + FreePorts.reserveBlock(NODES),
                "--http-port=" + FreePorts.reserveBlock(COORDINATORS),
                "--cluster-port=" + FreePorts.reserveBlock(QuickstartSettings.AGENT_PORT_OFFSET + NODES),
                "--raft-port=" + FreePorts.reserveBlock(COORDINATORS),
                "--topology-port=" + FreePorts.reserveBlock(COORDINATORS));
    }
}
