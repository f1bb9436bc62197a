package io.slotkeeper.bench.footprint;

import io.slotkeeper.bench.cluster.BenchFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The resources that a process uses, read from proc(5). Linux only.
 *
 * @param rssKib the resident memory
 * @param privateKib the resident memory that no other process shares
 * @param cpu the user and system time since the process started
 */
public record ProcessUsage(long rssKib, long privateKib, Duration cpu) {
    /**
     * Reads the current usage of a process.
     *
     * @throws BenchFailure if the process or /proc does not exist
     */
    public static ProcessUsage of(long pid) {
        Path memory = Path.of("/proc", Long.toString(pid), "smaps_rollup");
        try {
            List<String> lines = Files.readAllLines(memory);
            Duration cpu = ProcessHandle.of(pid)
                    .flatMap(handle -> handle.info().totalCpuDuration())
                    .orElseThrow(() -> new BenchFailure("Process " + pid + " has ended."));
            return new ProcessUsage(sumOf(lines, "Rss:"), sumOf(lines, "Private_"), cpu);
        } catch (IOException e) {
            throw new BenchFailure(
                    memory + " cannot be read: the process has ended, or this is not Linux, which footprint needs.", e);
        }
    }

    private static long sumOf(List<String> lines, String field) {
        return lines.stream()
                .filter(line -> line.startsWith(field))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .sum();
    }

    /** Returns the CPU use since an earlier reading, in percent of one core. */
    public double percentOfCoreSince(ProcessUsage earlier, Duration between) {
        return 100.0 * cpu.minus(earlier.cpu()).toNanos() / between.toNanos();
    }
}
