package io.slotkeeper.agent.boot;

import io.slotkeeper.agent.node.Digests;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.ServerProcess;
import io.slotkeeper.core.protocol.BootGuard;
import io.slotkeeper.core.protocol.Capability;
import io.slotkeeper.core.protocol.ServerRelease;
import io.vertx.core.Future;

/**
 * Remembers whether the running process started with the boot guard.
 *
 * <p>The server overwrites its command line, so the guard is visible only until it is lifted. The agent that saw the
 * guard leaves a marker in the script cache for later agents. That cache lasts as long as the process, and is neither
 * replicated nor saved by {@code CONFIG REWRITE}. Redis 6.2 does replicate the cache, so it gets no marker. Runs on the
 * agent's event loop.
 */
final class BootMarker {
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
