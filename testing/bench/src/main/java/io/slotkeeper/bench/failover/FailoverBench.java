package io.slotkeeper.bench.failover;

import io.slotkeeper.bench.BenchSession;
import io.slotkeeper.bench.LoadShape;
import io.slotkeeper.bench.cluster.BenchSetup;
import io.slotkeeper.bench.cluster.FloorContender;
import io.slotkeeper.bench.cluster.MeasuredCluster;
import io.slotkeeper.bench.cluster.NativeContender;
import io.slotkeeper.bench.cluster.SlotkeeperContender;
import io.slotkeeper.bench.report.Report;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Measures the failovers of Slotkeeper, the floor and native clusters under the same load, one cluster at a time.
 *
 * @param idleTime the idle time before Slotkeeper's first kill; the other systems have no JVM that could go cold
 */
public record FailoverBench(
        BenchSetup layout, LoadShape load, Kills kills, Duration idleTime, Consumer<String> progress) {
    /** A Redis Cluster election needs a majority of votes among at least three primaries. */
    private static final int NATIVE_NEEDS_SHARDS = 3;

    /**
     * The number of kills for each system.
     *
     * @param ours for Slotkeeper and the floor
     * @param natives for native clusters, by node timeout in milliseconds
     */
    public record Kills(int ours, Map<Integer, Integer> natives) {
        private static final int SLOW_FROM_MILLIS = 5000;
        private static final int SLOW = 3;
        private static final int FAST = 10;

        /** Copies the map. */
        public Kills {
            natives = Map.copyOf(natives);
        }

        /**
         * Returns the kill counts. A native cluster with a long node timeout gets few kills, because each one takes at
         * least that timeout.
         *
         * @param nativeKills the kills for each native cluster; 0 means 10 for a timeout below 5 s, and 3 otherwise
         */
        public static Kills of(int ours, List<Integer> nodeTimeouts, int nativeKills) {
            Map<Integer, Integer> natives = new LinkedHashMap<>();
            for (int timeout : nodeTimeouts) {
                natives.put(timeout, nativeKills > 0 ? nativeKills : timeout < SLOW_FROM_MILLIS ? FAST : SLOW);
            }
            return new Kills(ours, natives);
        }
    }

    /** Measures all systems. A system that fails is reported in the result. */
    public Report run(BenchSession session, Supplier<SlotkeeperContender> slotkeeper) {
        List<String> notes = new ArrayList<>();
        FailoverOutcome ours = measure(session, "slotkeeper", slotkeeper, kills.ours(), idleTime);
        FailoverOutcome floor =
                measure(session, "floor", () -> FloorContender.start(layout), kills.ours(), Duration.ZERO);
        Map<Integer, FailoverOutcome> natives = new LinkedHashMap<>();
        if (layout.shards() < NATIVE_NEEDS_SHARDS) {
            notes.add("native Redis Cluster is left out: with fewer than " + NATIVE_NEEDS_SHARDS
                    + " primaries it never fails over.");
        } else {
            kills.natives().keySet().stream()
                    .sorted()
                    .forEach(timeout -> natives.put(
                            timeout,
                            measure(
                                    session,
                                    "native " + timeout + " ms",
                                    () -> NativeContender.start(layout, Duration.ofMillis(timeout)),
                                    kills.natives().get(timeout),
                                    Duration.ZERO)));
        }
        return new FailoverReport(ours, floor, natives, notes);
    }

    private <C extends MeasuredCluster> FailoverOutcome measure(
            BenchSession session, String name, Supplier<C> start, int count, Duration before) {
        progress.accept(
                name + ": starting " + layout.shards() + " shards with " + layout.replicas() + " replica(s) each");
        return session.with(start, cluster -> new FailoverRounds(cluster, load, count, progress).run(before));
    }
}
