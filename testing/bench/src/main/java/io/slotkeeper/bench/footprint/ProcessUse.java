package io.slotkeeper.bench.footprint;

import io.slotkeeper.bench.cluster.BenchFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * What a process has used so far. Linux only, by proc(5).
 *
 * @param rssKib resident memory
 * @param privateKib the part of it that no other process shares
 * @param cpu user and system time since its start
 */
public record ProcessUse(long rssKib, long privateKib, Duration cpu) {
    /**
     * Reads it.
     *
     * @throws BenchFailure if there is no such process, or no /proc
     */
    public static ProcessUse of(long pid) {
        Path memory = Path.of("/proc", Long.toString(pid), "smaps_rollup");
        try {
            List<String> lines = Files.readAllLines(memory);
            Duration cpu = ProcessHandle.of(pid)
                    .flatMap(handle -> handle.info().totalCpuDuration())
                    .orElseThrow(() -> new BenchFailure("Process " + pid + " has ended."));
            return new ProcessUse(sumOf(lines, "Rss:"), sumOf(lines, "Private_"), cpu);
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

    /** Share of one core between an earlier reading and this one, in percent. */
    public double percentOfCoreSince(ProcessUse earlier, Duration between) {
        return 100.0 * cpu.minus(earlier.cpu()).toNanos() / between.toNanos();
    }
}
