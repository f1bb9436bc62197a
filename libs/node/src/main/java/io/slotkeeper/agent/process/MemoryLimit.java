package io.slotkeeper.agent.process;

import io.slotkeeper.bus.connection.TimeLimit;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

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

    /**
     * Returns the lowest limit of the process's cgroup and its ancestors, in cgroups v1 or v2 (see cgroups(7)). In a container, only one
     * cgroup may be visible, mounted as the root. Blocks.
     *
     * @param membership the process's {@code cgroup} file in {@code /proc}
     * @param root the root of the process's file system
     */
    static long read(Path membership, Path root) {
        return readIfPresent(membership)
                .lines()
                .map(line -> line.split(":", 3))
                .filter(fields -> fields.length == 3
                        && (fields[1].isEmpty()
                                || List.of(fields[1].split(",", -1)).contains("memory")))
                .flatMap(fields -> fields[1].isEmpty()
                        ? limitFiles(root.resolve("sys/fs/cgroup"), fields[2], "memory.max")
                        : limitFiles(root.resolve("sys/fs/cgroup/memory"), fields[2], "memory.limit_in_bytes"))
                .map(MemoryLimit::readIfPresent)
                .filter(limit -> limit.matches("[0-9]{1,18}"))
                .mapToLong(Long::parseLong)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private static Stream<Path> limitFiles(Path top, String cgroup, String name) {
        Stream<Path> below = Stream.iterate(
                Path.of(top + cgroup).normalize(),
                group -> group.startsWith(top) && !group.equals(top),
                Path::getParent);
        return Stream.concat(Stream.of(top), below).map(group -> group.resolve(name));
    }

    /** Reads a file, or returns an empty string if it is missing. Cgroups can disappear, and not every cgroup has every controller. */
    private static String readIfPresent(Path file) {
        try {
            return Files.exists(file)
                    ? Files.readString(file, StandardCharsets.ISO_8859_1).strip()
                    : "";
        } catch (IOException unreadable) {
            return "";
        }
    }
}
