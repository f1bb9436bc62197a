package io.slotkeeper.cli.quickstart;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.cli.command.ChangeView;
import io.slotkeeper.cli.process.ProcessLauncher;
import io.slotkeeper.cli.stream.SlotMapFollower;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.commandline.StopSignal;
import io.slotkeeper.commandline.Style;
import io.slotkeeper.commandline.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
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
        UsageHints hints = UsageHints.beforeStart(settings);
        StopSignal signal = StopSignal.listen();

        try {
            startUnlessStopped(signal).ifPresent(version -> {
                markCdsArchiveUsable();
                console.line("READY " + settings.url());
                console.line(console.terminal().paint(Style.FAINT, hints.text(cluster.client(), cluster.adminToken())));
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
