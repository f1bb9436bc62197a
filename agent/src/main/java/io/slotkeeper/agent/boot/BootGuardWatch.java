package io.slotkeeper.agent.boot;

import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.NodeSettings;
import io.slotkeeper.agent.node.ServerProcess;
import io.slotkeeper.agent.process.NodeProcess;
import io.slotkeeper.core.protocol.BootGuard;
import io.slotkeeper.core.protocol.Capability;
import io.slotkeeper.core.protocol.ServerRelease;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks whether the server started with the boot guard, and keeps the guard in the server's config file if the agent
 * can access that file.
 *
 * <p>The server overwrites its command line, so the guard is visible only until it is lifted. The agent that saw the
 * guard leaves a marker in the script cache for later agents. That cache lasts as long as the process, and is neither
 * replicated nor saved by {@code CONFIG REWRITE}. Redis 6.2 does replicate the cache, so it gets no marker. Runs on the
 * agent's event loop.
 */
public final class BootGuardWatch {
    private static final Logger LOG = LoggerFactory.getLogger(BootGuardWatch.class);
    /** The marker is reloaded at this interval, because an application may flush the script cache. */
    private static final long MARKER_INTERVAL_NANOS = 30_000_000_000L;

    private final NodeCommands side;
    private final NodeProcess osProcess;
    private final NodeSettings settings;
    private final ConfigRepair repair = new ConfigRepair();
    private String runId = "";
    private BootGuard guard = BootGuard.UNKNOWN;
    private long markedNanos;
    private boolean markerPending;
    private boolean repairing;
    private boolean failureLogged;
    /**
     * The size and modification time of the config file after the last successful check. Used by one worker thread at a
     * time.
     */
    private String checkedVersion = "";

    public BootGuardWatch(NodeCommands side, NodeProcess osProcess, NodeSettings settings) {
        this.side = side;
        this.osProcess = osProcess;
        this.settings = settings;
    }

    /** Returns whether the most recently checked process started with the boot guard. */
    public BootGuard guard() {
        return guard;
    }

    /**
     * Checks the marker and the config file. Call about once per second while the node is up, and immediately for a new
     * process.
     */
    public void check(ServerProcess server) {
        if (!server.runId().equals(runId)) {
            runId = server.runId();
            guard = server.bootGuard();
            markedNanos = System.nanoTime() - MARKER_INTERVAL_NANOS;
        }
        boolean supportsMarker = ServerRelease.parse(server.release())
                .filter(Capability.LOCAL_SCRIPT_CACHE::isIn)
                .isPresent();
        if (supportsMarker
                && !markerPending
                && guard != BootGuard.MISSING
                && System.nanoTime() - markedNanos >= MARKER_INTERVAL_NANOS) {
            writeOrCheckMarker();
        }
        if (settings.isManaged()
                && !server.configFile().isEmpty()
                && !repairing
                && !(markerPending && guard == BootGuard.UNKNOWN)) {
            checkFile(server);
        }
    }

    private void writeOrCheckMarker() {
        String checkedRunId = runId;
        String marker = "-- Slotkeeper: process " + checkedRunId + " started with the boot guard\nreturn 0";
        boolean known = guard == BootGuard.PRESENT;
        markerPending = true;
        side.run(known ? NodeRequests.of("SCRIPT", "LOAD", marker) : NodeRequests.of("SCRIPT", "EXISTS", sha1(marker)))
                .onSuccess(reply -> {
                    if (checkedRunId.equals(runId)) {
                        markedNanos = System.nanoTime();
                        if (!known && reply.size() == 1) {
                            guard = reply.element(0).number() == 1 ? BootGuard.PRESENT : BootGuard.MISSING;
                        }
                    }
                })
                .onComplete(done -> markerPending = false);
    }

    private static String sha1(String script) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-1").digest(script.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-1 is missing from this Java runtime", e);
        }
    }

    private void checkFile(ServerProcess server) {
        BootGuard current = guard;
        repairing = true;
        osProcess
                .inspect(server.runId(), files -> repairIfChanged(files.resolve(server.configFile()), current))
                .onComplete(done -> repairing = false)
                .onSuccess(appended -> {
                    if (!appended.isEmpty()) {
                        LOG.warn(
                                "{} lacked the boot guard for the next start; appended {}",
                                server.configFile(),
                                appended);
                    }
                })
                .onFailure(e -> logOnce(server, e));
    }

    private List<String> repairIfChanged(Path file, BootGuard current) throws IOException {
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        String version = attributes.size() + " " + attributes.lastModifiedTime();
        if (!attributes.isRegularFile() || version.equals(checkedVersion)) {
            return List.of();
        }
        List<String> appended = repair.repair(file, current);
        checkedVersion = version;
        return appended;
    }

    private void logOnce(ServerProcess server, Throwable failure) {
        if (failure instanceof IOException && guard != BootGuard.PRESENT && !failureLogged) {
            failureLogged = true;
            LOG.warn(
                    "The agent cannot check or repair {} ({}). Add {} to the server's command line",
                    server.configFile(),
                    failure.getClass().getSimpleName(),
                    BootGuard.arguments(settings.requiredReplicas()));
        }
    }
}
