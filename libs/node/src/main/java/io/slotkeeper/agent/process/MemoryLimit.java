package io.slotkeeper.agent.process;

import io.slotkeeper.bus.connection.TimeLimit;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;

/** Tracks the memory limit of the server's cgroup. Runs on the agent's event loop. */
public final class MemoryLimit {
    private static final long MAX_AGE_NANOS = 30_000_000_000L;
    private static final long TIMEOUT_MILLIS = 200;

    private final Vertx vertx;
    private final NodeProcess process;
    private long bytes = Long.MAX_VALUE;
    private String readRunId = "";
    private long readNanos;

    public MemoryLimit(Vertx vertx, NodeProcess process) {
        this.vertx = vertx;
        this.process = process;
    }

    /** Returns the last known limit; {@link Long#MAX_VALUE} if there is none, or the agent cannot see the process. Never fails. */
    public Future<Long> bytes(String runId) {
        if (runId.equals(readRunId) && System.nanoTime() - readNanos < MAX_AGE_NANOS) {
            return Future.succeededFuture(bytes);
        }
        readRunId = runId;
        readNanos = System.nanoTime();
        Future<Long> read = process.inspect(runId, files -> read(files.proc().resolve("cgroup"), files.resolve("/")))
                .onSuccess(limit -> bytes = limit);
        return TimeLimit.within(vertx, TIMEOUT_MILLIS, read).transform(done -> Future.succeededFuture(bytes));
    }

    /** Blocks. */
    static long read(Path membership, Path root) {
        return Cgroups.of(membership, root, "memory").stream()
                .map(group -> Cgroups.read(
                        group.directory().resolve(group.unified() ? "memory.max" : "memory.limit_in_bytes")))
                .filter(limit -> limit.matches("[0-9]{1,18}"))
                .mapToLong(Long::parseLong)
                .min()
                .orElse(Long.MAX_VALUE);
    }
}
