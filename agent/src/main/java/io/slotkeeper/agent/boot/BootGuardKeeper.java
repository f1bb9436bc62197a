package io.slotkeeper.agent.boot;

import io.slotkeeper.agent.node.Digests;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.ServerProcess;
import io.slotkeeper.bus.connection.TimeLimit;
import io.slotkeeper.core.protocol.BootGuard;
import io.slotkeeper.core.protocol.Capability;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.ServerRelease;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the boot guard effective for the next start of a managed server, by keeping it in the server's config file.
 *
 * <pre>
 * event                                      the file
 * a leader configures the node               gets the guard
 * the file changes, or the process exits     gets it back; CONFIG REWRITE and configuration management remove it
 * the node is released                       loses the guard, and gets the current role of a group's server
 * </pre>
 *
 * <p>The file of a node that is not managed is only read. So is a file that does not name the server's port, because other servers may
 * share it. Runs on the agent's event loop, and accesses the file on one worker thread at a time.
 */
public final class BootGuardKeeper {
    private static final Logger LOG = LoggerFactory.getLogger(BootGuardKeeper.class);

    /** A stalled disk must not hold up the commands that follow. */
    private static final long TIMEOUT_MILLIS = 1000;

    private final Vertx vertx;
    private final NodeWatch node;
    private final BootMarker marker;

    private Future<?> lastAccess = Future.succeededFuture();
    private boolean managed;
    private boolean wasUp;
    private Optional<FileState> file = Optional.empty();
    private String checkedRunId = "";
    private String loggedProblem = "";

    /**
     * What the agent has found in the config file of a process.
     *
     * @param guarded whether the file has the guard, or can get it
     * @param hadGuard whether it had the guard when it was first read, so that the command line may lack it
     * @param overridden whether a start would cancel the guard, by the command line or by generating the file
     * @param lasting the file by a path that is valid while the server is down
     */
    private record FileState(
            String runId,
            Object version,
            boolean guarded,
            boolean hadGuard,
            boolean overridden,
            int requiredReplicas,
            Optional<ServerConfigFile> lasting) {}

    private interface Access<T> {
        T run(ServerConfigFile file) throws IOException;
    }

    public BootGuardKeeper(Vertx vertx, NodeWatch node, NodeCommands side) {
        this.vertx = vertx;
        this.node = node;
        this.marker = new BootMarker(side);
    }

    /** Returns whether the server's next process starts with the guard. */
    public BootGuard guard() {
        Optional<FileState> current = file.filter(known -> known.runId.equals(checkedRunId));
        if (current.filter(known -> known.overridden || (known.hadGuard && !known.guarded))
                .isPresent()) {
            return BootGuard.MISSING;
        }
        if (marker.guard() != BootGuard.PRESENT
                && current.filter(FileState::guarded).isPresent()) {
            return BootGuard.IN_CONFIG_FILE;
        }
        return node.server()
                .filter(server -> server.runId().equals(checkedRunId))
                .map(server -> guardOfProcess())
                .orElse(BootGuard.UNKNOWN);
    }

    /** Without a marker, a missing fence shows a missing guard, as long as no leader can have lifted it. */
    private BootGuard guardOfProcess() {
        boolean neverFenced = !managed && !node.is(ReportedNodeState::fenced);
        return marker.guard() == BootGuard.UNKNOWN && neverFenced ? BootGuard.MISSING : marker.guard();
    }

    /** Checks the process and its file. Call about once per second while the node is up. Never fails. */
    public Future<Void> check() {
        return node.server()
                .map(server -> limited(marker.check(server)))
                .orElseGet(Future::succeededFuture)
                .compose(marked -> lastAccess.isComplete() ? checkFile() : Future.succeededFuture());
    }

    /** Checks the file as soon as the process is lost, because a restart often follows {@code CONFIG REWRITE}. */
    public void onStateRead(ProcessState process) {
        if (wasUp && process == ProcessState.GONE) {
            checkFile().onComplete(done -> LOG.debug("Checked the config file of the exited server"));
        }
        wasUp = process == ProcessState.UP || (wasUp && process != ProcessState.GONE);
    }

    /** Adds the guard to the file, now that a leader manages the node. Never fails, because {@link #guard} reports the result. */
    public Future<Void> manage() {
        managed = true;
        return checkFile();
    }

    /**
     * Removes the guard from the file. The former primary of a group keeps it while it is down, because it would return as a second
     * primary.
     *
     * @param originals the settings from before Slotkeeper
     */
    public Future<Void> release(Map<String, String> originals) {
        Optional<String> primary = node.primaryAddress();
        boolean standalone = isStandalone();
        if (node.server().isEmpty()
                || (standalone && primary.isEmpty() && node.state().mayBeDown())) {
            return Future.succeededFuture();
        }
        managed = false;
        ServerProcess server = node.server().get();
        return limited(access(server, config -> {
                    ConfigText text = config.read();
                    GuardedConfig plain = new GuardedConfig(text, standalone).withoutGuard(originals);
                    if (plain.hasPort(server.port())) {
                        config.replace(
                                text.text(),
                                standalone
                                        ? plain.withRole(primary)
                                        : plain.config().text());
                    }
                    return null;
                })
                .onFailure(e -> logProblem(server, "remove the boot guard from", e)));
    }

    /** Reads the file only if it has changed, because the check after a crash competes with the failover. */
    private Future<Void> checkFile() {
        if (node.server().isEmpty()) {
            return Future.succeededFuture();
        }
        ServerProcess server = node.server().get();
        Optional<FileState> before = file.filter(known -> known.runId.equals(server.runId()));
        boolean standalone = isStandalone();
        boolean keep = managed;
        boolean startIgnoredGuard = managed
                && server.bootGuard() == BootGuard.MISSING
                && file.filter(FileState::guarded).isPresent();
        return limited(access(server, config -> inspect(config, standalone, keep, before, startIgnoredGuard))
                .onSuccess(found -> {
                    file = Optional.of(found);
                    loggedProblem = "";
                    node.settings().recordConfiguredReplicas(found.requiredReplicas);
                })
                .onFailure(e -> {
                    file = before.map(known ->
                            new FileState(known.runId, "", false, known.hadGuard, known.overridden, 0, known.lasting));
                    logProblem(server, "keep the boot guard in", e);
                })
                .onComplete(done -> checkedRunId = server.runId()));
    }

    /**
     * @param before the state of the file at the last check of this process
     * @param startIgnoredGuard whether a new process has started without the guard, although its predecessor's file had it
     */
    private static FileState inspect(
            ServerConfigFile config,
            boolean standalone,
            boolean managed,
            Optional<FileState> before,
            boolean startIgnoredGuard)
            throws IOException {
        Object version = Map.entry(config.version(), managed);
        if (before.filter(known -> known.version.equals(version)).isPresent()) {
            return before.get();
        }
        GuardedConfig text = new GuardedConfig(config.read(), standalone);
        boolean overridden = before.isPresent()
                ? before.get().overridden
                : startIgnoredGuard
                        || (config.predatesProcess()
                                && text.isOverriddenIn(config.server().bootSettings()));
        boolean changeable = config.isWritable() && text.hasPort(config.server().port());
        String wanted = (managed || text.isMarked()) && changeable
                ? text.withGuard()
                : text.config().text();
        if (!wanted.equals(text.config().text())) {
            config.replace(text.config().text(), wanted);
            LOG.info("Added the boot guard to {}", config.server().configFile());
        }
        return new FileState(
                config.server().runId(),
                version,
                changeable || text.hasGuard(),
                before.map(FileState::hadGuard).orElseGet(text::hasGuard),
                overridden,
                text.requiredReplicas(),
                config.withoutProcess());
    }

    /** Runs after all earlier accesses. A path is trusted only once the server's process has shown it to be the server's file. */
    private <T> Future<T> access(ServerProcess server, Access<T> access) {
        if (server.configFile().isEmpty()) {
            return Future.failedFuture(new IOException("the server was started without one"));
        }
        Future<T> result = lastAccess.transform(ended -> {
            Optional<ServerConfigFile> lasting = file.flatMap(FileState::lasting);
            return node.state().mayBeDown() && lasting.isPresent()
                    ? vertx.executeBlocking(() -> access.run(lasting.get()), false)
                    : node.process().inspect(server.runId(), files -> access.run(ServerConfigFile.of(server, files)));
        });
        lastAccess = result;
        return result;
    }

    private Future<Void> limited(Future<?> access) {
        return TimeLimit.within(vertx, TIMEOUT_MILLIS, access).<Void>mapEmpty().otherwiseEmpty();
    }

    private boolean isStandalone() {
        return node.is(ReportedNodeState::isStandalone);
    }

    private void logProblem(ServerProcess server, String action, Throwable failure) {
        if (server.bootGuard() != BootGuard.PRESENT
                && marker.guard() != BootGuard.PRESENT
                && !action.equals(loggedProblem)) {
            loggedProblem = action;
            LOG.warn("Cannot {} the server's config file {}: {}", action, server.configFile(), failure.toString());
        }
    }

    /**
     * Remembers whether the running process started with the boot guard.
     *
     * <p>The server overwrites its command line, so the guard is visible only until it is lifted. The agent that saw the
     * guard leaves a marker in the script cache for later agents. That cache lasts as long as the process, and is neither
     * replicated nor saved by {@code CONFIG REWRITE}. Redis 6.2 does replicate the cache, so it gets no marker. Runs on the
     * agent's event loop.
     */
    private static final class BootMarker {
        /** The marker is reloaded at this interval, because an application may flush the script cache. */
        private static final long INTERVAL_NANOS = 30_000_000_000L;

        private final NodeCommands side;
        private String runId = "";
        private BootGuard guard = BootGuard.UNKNOWN;
        private long markedNanos;
        private boolean pending;

        BootMarker(NodeCommands side) {
            this.side = side;
        }

        /** Returns how the most recently checked process started. */
        BootGuard guard() {
            return guard;
        }

        /** Returns a future that completes when the marker is written or read, if that is due. */
        Future<?> check(ServerProcess server) {
            if (!server.runId().equals(runId)) {
                runId = server.runId();
                guard = server.bootGuard();
                markedNanos = System.nanoTime() - INTERVAL_NANOS;
            }
            boolean due = !pending && guard != BootGuard.MISSING && System.nanoTime() - markedNanos >= INTERVAL_NANOS;
            return due && isSupportedBy(server) ? writeOrRead() : Future.succeededFuture();
        }

        private static boolean isSupportedBy(ServerProcess server) {
            return ServerRelease.parse(server.release())
                    .filter(Capability.LOCAL_SCRIPT_CACHE::isIn)
                    .isPresent();
        }

        private Future<?> writeOrRead() {
            String checkedRunId = runId;
            String marker = "-- Slotkeeper: process " + checkedRunId + " started with the boot guard\nreturn 0";
            boolean known = guard == BootGuard.PRESENT;
            pending = true;
            return side.run(
                            known
                                    ? RedisRequest.of("SCRIPT", "LOAD", marker)
                                    : RedisRequest.of("SCRIPT", "EXISTS", Digests.hex("SHA-1", marker)))
                    .onSuccess(reply -> {
                        if (checkedRunId.equals(runId)) {
                            markedNanos = System.nanoTime();
                            if (!known && reply.size() == 1) {
                                guard = reply.element(0).number() == 1 ? BootGuard.PRESENT : BootGuard.MISSING;
                            }
                        }
                    })
                    .onComplete(done -> pending = false);
        }
    }
}
