package io.slotkeeper.bench.faults;

import io.slotkeeper.bench.BenchSession;
import io.slotkeeper.bench.cluster.BenchFailure;
import io.slotkeeper.bench.cluster.BenchSetup;
import io.slotkeeper.bench.cluster.GroupContender;
import io.slotkeeper.bench.cluster.LeaseWatch;
import io.slotkeeper.bench.cluster.NativeContender;
import io.slotkeeper.bench.cluster.SentinelGroup;
import io.slotkeeper.bench.cluster.Site;
import io.slotkeeper.bench.cluster.StandaloneNodes;
import io.slotkeeper.core.options.ControlOptions;
import java.time.Duration;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Measures Slotkeeper, native Redis Cluster and Redis Sentinel under the same faults, one cluster at a time. */
public final class FaultBench {
    private static final long FAST_LEASE_MILLIS = 100;
    private static final Duration SHORTEST_NODE_TIMEOUT = Duration.ofMillis(200);

    private final BenchSetup layout;
    private final List<BenchFault> kinds;
    private final Rounds rounds;
    private final Consumer<String> progress;

    /**
     * How often each fault is injected.
     *
     * @param ours for Slotkeeper
     * @param fast for the systems with a timeout of 1 s or less
     * @param slow for the systems with their default timeout, where each round takes half a minute or more
     */
    public record Rounds(int ours, int fast, int slow) {}

    /** A system that the benchmark can measure. */
    public enum Contender {
        SLOTKEEPER("slotkeeper"),
        SLOTKEEPER_FAST("slotkeeper-fast"),
        NATIVE_FASTEST("native 200 ms"),
        NATIVE_FAST("native 1000 ms"),
        NATIVE("native 15000 ms"),
        SENTINEL_FAST("sentinel 1000 ms"),
        SENTINEL("sentinel 30000 ms");

        private final String label;

        Contender(String label) {
            this.label = label;
        }

        /** Returns the name shown in the table. */
        public String label() {
            return label;
        }

        /** Returns whether the system exists only in cluster mode. */
        public boolean needsClusterMode() {
            return this == NATIVE || this == NATIVE_FAST || this == NATIVE_FASTEST;
        }
    }

    /** Creates the benchmark without starting anything. */
    public FaultBench(BenchSetup layout, List<BenchFault> kinds, Rounds rounds, Consumer<String> progress) {
        this.layout = layout;
        this.kinds = List.copyOf(kinds);
        this.rounds = rounds;
        this.progress = progress;
    }

    /** Measures the given systems. Failures are part of the report. */
    public FaultReport run(BenchSession session, List<Contender> contenders) {
        Map<String, Map<BenchFault, FaultResult>> results = new LinkedHashMap<>();
        for (Contender contender : contenders) {
            results.put(contender.label(), measure(session, contender));
        }
        return new FaultReport(kinds, results);
    }

    private Map<BenchFault, FaultResult> measure(BenchSession session, Contender contender) {
        progress.accept(contender.label() + ": starting " + layout.shards()
                + (layout.standalone() ? " groups" : " shards") + " with " + layout.replicas() + " replica(s) each");
        try {
            return session.with(
                    () -> Site.ofHosts(layout),
                    site -> session.with(() -> start(contender, site), target -> measure(contender, target, site)));
        } catch (BenchFailure e) {
            Map<BenchFault, FaultResult> failed = new EnumMap<>(BenchFault.class);
            kinds.forEach(kind -> failed.put(kind, FaultResult.failed(e.getMessage())));
            return failed;
        }
    }

    private Map<BenchFault, FaultResult> measure(Contender contender, FaultTarget target, Site site) {
        Map<BenchFault, FaultResult> results = new EnumMap<>(BenchFault.class);
        Optional<LeaseWatch> leases = target.coordinators().map(client -> new LeaseWatch(client, leaseOf(contender)));
        FaultRun run = new FaultRun(
                target,
                leases,
                site,
                layout.shards(),
                layout.standalone(),
                text -> progress.accept(contender.label() + ", " + text));
        for (BenchFault kind : kinds) {
            results.put(
                    kind,
                    notMeasured(contender, kind)
                            .map(FaultResult::notMeasured)
                            .orElseGet(() -> run.run(kind, roundsOf(contender))));
        }
        return results;
    }

    private static Optional<String> notMeasured(Contender contender, BenchFault kind) {
        if (kind == BenchFault.LEADER_AND_PRIMARY && contender.needsClusterMode()) {
            return Optional.of("Redis Cluster has no leader to kill");
        }
        return kind.needsNetwork() ? Site.missing() : Optional.empty();
    }

    private static long leaseOf(Contender contender) {
        return contender == Contender.SLOTKEEPER_FAST ? FAST_LEASE_MILLIS : ControlOptions.DEFAULT_LEASE_MILLIS;
    }

    private int roundsOf(Contender contender) {
        return switch (contender) {
            case SLOTKEEPER, SLOTKEEPER_FAST -> rounds.ours();
            case NATIVE_FASTEST, NATIVE_FAST, SENTINEL_FAST -> rounds.fast();
            case NATIVE, SENTINEL -> rounds.slow();
        };
    }

    private FaultTarget start(Contender contender, Site site) {
        return switch (contender) {
            case SLOTKEEPER, SLOTKEEPER_FAST -> {
                GroupContender group = GroupContender.start(
                        layout.withLease(leaseOf(contender)),
                        site,
                        server -> contender == Contender.SLOTKEEPER_FAST ? server.withLine("hz 100") : server);
                yield layout.standalone()
                        ? new StandaloneFaultTarget(group, new StandaloneNodes(group.addresses(), layout.shards()))
                        : new ClusterFaultTarget(group, group.servers(), layout.shards());
            }
            case NATIVE_FASTEST -> nativeCluster(site, SHORTEST_NODE_TIMEOUT);
            case NATIVE_FAST -> nativeCluster(site, Duration.ofSeconds(1));
            case NATIVE -> nativeCluster(site, Duration.ofSeconds(15));
            case SENTINEL_FAST -> sentinels(contender, site, Duration.ofSeconds(1));
            case SENTINEL -> sentinels(contender, site, Duration.ofSeconds(30));
        };
    }

    private FaultTarget nativeCluster(Site site, Duration nodeTimeout) {
        NativeContender cluster = NativeContender.start(layout, site, nodeTimeout);
        return new ClusterFaultTarget(cluster, cluster.servers(), layout.shards());
    }

    private FaultTarget sentinels(Contender contender, Site site, Duration downAfter) {
        return new SentinelFaultTarget(SentinelGroup.start(layout, site, downAfter), contender.label());
    }
}
