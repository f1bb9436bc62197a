package io.slotkeeper.cli.quickstart;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.cli.command.ChangeView;
import io.slotkeeper.cli.process.ProcessLauncher;
import io.slotkeeper.cli.stream.SlotMapFollower;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.commandline.StopSignal;
import io.slotkeeper.commandline.Style;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.coordinator.topology.TopologyOptions;
import io.slotkeeper.core.protocol.GroupReport;
import io.slotkeeper.local.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.LoggerFactory;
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
    private static final int DEFAULT_HTTP_PORT = 8080;

    @Spec
    CommandSpec spec;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "YAML file whose keys are flag names without the leading dashes. Default:"
                    + " SLOTKEEPER_CONFIG, if set.")
    Path config;

    @Mixin
    QuickstartSettings settings;

    private final ProcessLauncher launcher;
    private QuickstartConsole console;
    private QuickstartCluster cluster;

    /** Creates the command, which starts its servers with the given launcher. */
    public QuickstartCommand(ProcessLauncher launcher) {
        this.launcher = launcher;
    }

    /** Starts the cluster, shows its events until the stop signal arrives, and stops it. Everything is stopped after a failed start too. */
    @Override
    public Integer call() {
        validate();
        settings.access = RedisAccess.read(null, settings.redisPasswordFile, System.getenv(RedisAccess.VARIABLE));
        console = new QuickstartConsole(Terminal.of(spec));
        cluster = new QuickstartCluster(settings, launcher, console);
        // A real Sentinel may hold the default port, and must not be advertised.
        List<Integer> sentinelPorts = IntStream.range(0, settings.coordinators)
                .mapToObj(settings::topologyOf)
                .filter(topology -> topology.port() != 0 && (!topology.optional() || FreePorts.isFree(topology.port())))
                .map(TopologyOptions::port)
                .toList();
        StopSignal signal = StopSignal.listen();

        try {
            startUnlessStopped(signal).ifPresent(version -> {
                markCdsArchiveUsable();
                console.line("READY " + settings.url());
                console.line(console.terminal().paint(Style.FAINT, hints(sentinelPorts)));
                if (!LiveView.open(cluster.client(), console, signal)) {
                    // Pass the version, because a script that reads READY may kill a node before the stream is open.
                    Thread.ofPlatform().name("quickstart-changes").daemon().start(() -> printChanges(version, signal));
                    signal.await();
                }
            });
            console.log("stopping");
        } finally {
            cluster.close();
        }
        console.line("Stopped: no process is left"
                + (settings.dataDir == null
                        ? " and the temporary data is removed."
                        : ", the data is in " + settings.dataDir + "."));
        return signal.await().code();
    }

    private void validate() {
        if (settings.standalone && settings.shards != null) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--shards cannot be combined with --standalone, because a group has one primary and no slots. Remove one of them.");
        }
        List<String> zones = settings.zones;
        if (zones.stream().anyMatch(String::isBlank)) {
            throw new ParameterException(
                    spec.commandLine(), "--zones " + zones + " contains an empty name. Give each zone a name.");
        }
        String preferred = settings.failover.preferredZone();
        if (!preferred.isEmpty() && !zones.contains(preferred)) {
            throw new ParameterException(
                    spec.commandLine(), "--preferred-zone " + preferred + " is not one of --zones " + zones + ".");
        }
    }

    /**
     * Starts the cluster on a separate thread, so that a signal can interrupt the start.
     *
     * @return the slot map version once the cluster is writable; empty if a signal arrived first
     */
    private OptionalLong startUnlessStopped(StopSignal signal) {
        CompletableFuture<Long> done = new CompletableFuture<>();
        Thread starter = Thread.ofPlatform()
                .name("quickstart-start")
                .uncaughtExceptionHandler((_, failure) -> done.completeExceptionally(failure))
                .start(() -> done.complete(cluster.start()));
        CompletableFuture.anyOf(done.handle((version, failure) -> true), signal.received())
                .join();
        if (signal.isStopped()) {
            starter.interrupt();
            done.handle((version, failure) -> true).join();
            return OptionalLong.empty();
        }
        try {
            return OptionalLong.of(done.join());
        } catch (CompletionException e) {
            if (e.getCause() instanceof CommandFailure known) {
                throw known;
            }
            throw e;
        }
    }

    /**
     * Tells the launcher that the CDS archive which this JVM writes at its exit will hold the classes of a running
     * cluster. Without the marker file, the launcher deletes that archive.
     */
    private static void markCdsArchiveUsable() {
        String marker = System.getProperty("slotkeeper.cds-marker");
        if (marker != null) {
            try {
                Files.writeString(Path.of(marker), "");
            } catch (IOException e) {
                LoggerFactory.getLogger(QuickstartCommand.class)
                        .warn("Cannot write {}, so the next start will not be faster: {}", marker, e.toString());
            }
        }
    }

    /** Returns the lines after READY, which explain how to connect and what to try. */
    private String hints(List<Integer> sentinelPorts) {
        boolean standalone = settings.standalone;
        String redisCli = (settings.access.password().isPresent() ? "REDISCLI_AUTH=... " : "") + "redis-cli";
        List<String> lines = new ArrayList<>();
        if (standalone) {
            lines.add(redisCli + " -p "
                    + Json.parse(cluster.client().get("/v1/slots"))
                            .at("/shards/0/primary/port")
                            .asInt() + "    the current primary");
            lines.addAll(sentinelLines(sentinelPorts));
        } else {
            lines.add(redisCli + " -c -p " + settings.redisPort + "    any Redis Cluster client works");
        }
        lines.add("slotkeeper status"
                + (settings.httpPort == DEFAULT_HTTP_PORT ? "" : " --coordinator " + settings.url()));
        cluster.adminToken()
                .ifPresent(file ->
                        lines.add("export SLOTKEEPER_API_TOKEN_FILE=" + file.toAbsolutePath() + "    for changes"));
        lines.add("dashboard: open the READY URL in a browser");
        lines.add("also: " + (standalone ? "" : "slots, ") + "nodes, watch, history, switchover, failover");
        lines.add("kill -9 a redis-server to see a failover; Ctrl-C stops everything");
        return lines.stream().map(line -> "  " + line).collect(Collectors.joining("\n"));
    }

    private static List<String> sentinelLines(List<Integer> sentinelPorts) {
        if (sentinelPorts.isEmpty()) {
            return List.of("Sentinel clients cannot connect, because the topology port is disabled or taken;"
                    + " choose one with --topology-port");
        }
        String addresses = sentinelPorts.stream()
                .map(port -> QuickstartSettings.HOST + ":" + port)
                .collect(Collectors.joining(","));
        return List.of(
                "redis-cli -p " + sentinelPorts.get(0) + " SENTINEL GET-MASTER-ADDR-BY-NAME "
                        + GroupReport.DEFAULT_NAME,
                "any Sentinel client works: Sentinel address " + addresses + ", master name "
                        + GroupReport.DEFAULT_NAME);
    }

    /** Prints every slot map change after a version as plain lines, for output that is not a terminal. */
    private void printChanges(long since, StopSignal signal) {
        Consumer<String> log = text -> {
            if (!signal.isStopped()) {
                console.log(text);
            }
        };
        try {
            new SlotMapFollower(cluster.client(), since, log).follow((frame, _) -> print(frame), signal::isStopped);
        } catch (CommandFailure e) {
            log.accept("stopped showing slot map changes: " + e.getMessage());
        }
    }

    private void print(JsonNode frame) {
        if (frame.path("type").asText().equals("change")) {
            // An exit appears before the change that it caused.
            cluster.reportExits();
            ChangeView.lines(console.terminal(), frame).lines().forEach(console::line);
        }
    }
}
