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
 * Holds processes to a share of a core each, as the processor limits of containers do: by a control group for each, of either version.
 * Closing lifts the limits; thread-safe.
 */
public final class CpuLimits implements Disposable {
    private static final Path ROOT = Path.of("/sys/fs/cgroup");
    private static final long PERIOD_MICROS = 100_000;
    private static final long LEAST_MICROS = 1000;
    private static final int ATTEMPTS = 50;
    private static final Duration RETRY = Duration.ofMillis(20);

    private final List<Path> groups = new ArrayList<>();

    private final long quotaMicros;

    /** Nobody is held yet. */
    public CpuLimits(double share) {
        this.quotaMicros = Math.max(LEAST_MICROS, Math.round(share * PERIOD_MICROS));
    }

    /**
     * Limits a process from now on.
     *
     * @throws BenchFailure if the system does not let this user do so
     */
    public void hold(long pid) {
        try {
            enter(pid);
        } catch (IOException e) {
            throw new BenchFailure(
                    "No processor limits can be set: " + e
                            + ". --cpu-limit needs Linux, root, and control groups that may be written to.",
                    e);
        }
    }

    private synchronized void enter(long pid) throws IOException {
        boolean first = Files.isDirectory(ROOT.resolve("cpu"));
        Path group = (first ? ROOT.resolve("cpu") : ROOT).resolve("slotkeeper-bench-" + pid);
        Files.createDirectory(group);
        groups.add(group);
        if (first) {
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

    /** A group can be removed once nothing runs in it, so its processes go where all began. */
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
