package io.slotkeeper.bench.soak;

import io.slotkeeper.bench.cluster.BenchFailure;
import io.slotkeeper.bench.cluster.Disposable;
import io.slotkeeper.bench.cluster.Polls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Limits each process to a share of a core, like a container's CPU limit. Each process gets its own cgroup, of version
 * 1 or 2. Closing removes the limits. Thread-safe.
 */
public final class CpuLimits implements Disposable {
    private static final Path ROOT = Path.of("/sys/fs/cgroup");
    private static final long PERIOD_MICROS = 100_000;
    private static final long MIN_QUOTA_MICROS = 1000;
    private static final int ATTEMPTS = 50;
    private static final Duration RETRY = Duration.ofMillis(20);

    private final List<Path> groups = new ArrayList<>();

    private final long quotaMicros;

    /** Creates the limit without applying it to any process. */
    public CpuLimits(double share) {
        this.quotaMicros = Math.max(MIN_QUOTA_MICROS, Math.round(share * PERIOD_MICROS));
    }

    /**
     * Applies the limit to a process.
     *
     * @throws BenchFailure if this user may not create cgroups
     */
    public void limit(long pid) {
        try {
            enter(pid);
        } catch (IOException e) {
            throw new BenchFailure(
                    "Cannot set CPU limits: " + e + ". --cpu-limit needs Linux, root and writable cgroups.", e);
        }
    }

    private synchronized void enter(long pid) throws IOException {
        boolean isV1 = Files.isDirectory(ROOT.resolve("cpu"));
        Path group = (isV1 ? ROOT.resolve("cpu") : ROOT).resolve("slotkeeper-bench-" + pid);
        Files.createDirectory(group);
        groups.add(group);
        if (isV1) {
            Files.writeString(group.resolve("cpu.cfs_period_us"), Long.toString(PERIOD_MICROS));
            Files.writeString(group.resolve("cpu.cfs_quota_us"), Long.toString(quotaMicros));
        } else {
            Files.writeString(group.resolve("cpu.max"), quotaMicros + " " + PERIOD_MICROS);
        }
        Files.writeString(group.resolve("cgroup.procs"), Long.toString(pid));
    }

    @Override
    public synchronized void close() {
        groups.forEach(CpuLimits::remove);
        groups.clear();
    }

    /** Removes a cgroup. It must be empty, so its processes first move to the root cgroup. */
    private static void remove(Path group) {
        for (int attempt = 1; Files.exists(group); attempt++) {
            try {
                for (String pid : Files.readAllLines(group.resolve("cgroup.procs"))) {
                    Files.writeString(group.resolveSibling("cgroup.procs"), pid);
                }
                Files.delete(group);
            } catch (IOException e) {
                if (attempt == ATTEMPTS) {
                    throw new BenchFailure("The control group " + group + " cannot be removed: " + e, e);
                }
                Polls.pause(RETRY);
            }
        }
    }
}
