package io.slotkeeper.system;

import io.slotkeeper.testkit.Percentiles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Collects the durations that fault tests measure. Each measurement prints the distribution so far and its goal.
 * Thread-safe.
 */
final class FaultTimings {
    private static final Map<String, List<Duration>> ALL = new TreeMap<>();

    private FaultTimings() {}

    /**
     * Prints a measurement and its goal. The goal is not asserted, because a whole cluster, its clients and perhaps a
     * build share a few cores. Use the distribution of many rounds on an idle machine to check a goal.
     */
    static synchronized void add(String name, Duration time, Duration goal) {
        List<Duration> times = ALL.computeIfAbsent(name, key -> new ArrayList<>());
        times.add(time);
        long[] nanos = times.stream().mapToLong(Duration::toNanos).toArray();
        System.out.println("FIGURE " + name + ": " + time.toMillis() + " ms; " + Percentiles.ofNanos(nanos) + ", goal "
                + goal.toMillis() + " ms");
    }
}
