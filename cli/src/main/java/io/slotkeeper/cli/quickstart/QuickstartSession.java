package io.slotkeeper.cli.quickstart;

import io.slotkeeper.cli.process.ProcessLauncher;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.StopSignal;
import io.slotkeeper.commandline.Style;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.local.RedisProcessException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One run of {@code slotkeeper quickstart}, from start to shutdown. */
final class QuickstartSession {
    private static final Logger LOG = LoggerFactory.getLogger(QuickstartSession.class);

    private final QuickstartSettings settings;
    private final QuickstartConsole console;
    private final QuickstartCluster cluster;
    private final UsageHints hints;

    QuickstartSession(QuickstartSettings settings, ProcessLauncher launcher, Terminal terminal) {
        this.settings = settings;
        this.console = new QuickstartConsole(terminal);
        this.cluster = new QuickstartCluster(settings, launcher, console);
        this.hints = UsageHints.beforeStart(settings);
    }

    /**
     * Starts the cluster, shows its events until the stop signal arrives, and stops it.
     *
     * @throws CommandFailure if the start failed; everything is stopped in that case too
     */
    ExitCode run(StopSignal signal) {
        Thread shutdownHook = new Thread(cluster::close, "quickstart-close");
        Runtime.getRuntime().addShutdownHook(shutdownHook);
        try {
            startUnlessStopped(signal).ifPresent(version -> {
                markCdsArchiveUsable();
                printReady();
                // Pass the version, because a script that reads READY may kill a node before the stream is open.
                show(version, signal);
            });
            console.log("stopping");
        } finally {
            cluster.close();
            removeHook(shutdownHook);
        }
        console.line("Stopped: no process is left"
                + settings.dataDir()
                        .map(dir -> ", the data is in " + dir + ".")
                        .orElse(" and the temporary data is removed."));
        return signal.await();
    }

    /**
     * Starts the cluster on a separate thread, so that a signal can interrupt the start.
     *
     * @return the slot map version once the cluster is writable; empty if a signal arrived first
     */
    private OptionalLong startUnlessStopped(StopSignal signal) {
        CompletableFuture<Long> done = new CompletableFuture<>();
        Thread starter = new Thread(() -> start(done), "quickstart-start");
        starter.start();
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

    // This is the top of the thread, so every failure is passed to the future.
    private void start(CompletableFuture<Long> done) {
        try {
            done.complete(cluster.start());
        } catch (RedisProcessException e) {
            done.completeExceptionally(new CommandFailure(ExitCode.FAILED, e.getMessage(), e));
        } catch (RuntimeException | Error e) {
            LOG.debug("the start failed", e);
            done.completeExceptionally(e);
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
                LOG.warn("Cannot write {}, so the next start will not be faster: {}", marker, e.toString());
            }
        }
    }

    private void printReady() {
        console.line("READY " + settings.url());
        console.line(console.terminal().paint(Style.FAINT, hints.text(cluster.client(), cluster.adminToken())));
    }

    private void show(long since, StopSignal signal) {
        if (!LiveView.open(cluster.client(), console, signal)) {
            new ChangePrinter(cluster.client(), console, cluster::reportExits).follow(since, signal);
        }
    }

    private static void removeHook(Thread shutdownHook) {
        try {
            Runtime.getRuntime().removeShutdownHook(shutdownHook);
        } catch (IllegalStateException e) {
            LOG.debug("The JVM is already shutting down; the hook's second close is harmless", e);
        }
    }
}
