package io.slotkeeper.bench.rebalance;

import io.slotkeeper.bench.BenchSession;
import io.slotkeeper.bench.cluster.BenchSetup;
import io.slotkeeper.bench.data.DataSet;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Measures adding a shard with Slotkeeper and then with redis-cli, each on a new cluster with the same data and
 * clients.
 */
public record RebalanceBench(BenchSetup layout, int keys, int clients, Duration pause, Consumer<String> progress) {
    private static final int PIPELINE = 100;

    /**
     * Measures the systems one after the other.
     *
     * @param redisCli the redis-cli binary; empty to measure only Slotkeeper
     */
    public RebalanceReport run(BenchSession session, Optional<Path> redisCli) {
        DataSet data = new DataSet(keys);
        RebalanceRun run = new RebalanceRun(data, clients, pause, progress);
        List<RebalanceOutcome> outcomes = new ArrayList<>();
        outcomes.add(measure(session, run, () -> SlotkeeperGrowth.start(layout)));
        redisCli.ifPresent(cli -> List.of(OptionalInt.empty(), OptionalInt.of(PIPELINE))
                .forEach(pipeline ->
                        outcomes.add(measure(session, run, () -> NativeGrowth.start(layout, cli, pipeline)))));
        if (redisCli.isPresent() && layout.binary().hasAtomicMigration()) {
            outcomes.add(measure(session, run, () -> NativeGrowth.startAtomic(layout)));
        }
        return new RebalanceReport(outcomes);
    }

    private RebalanceOutcome measure(BenchSession session, RebalanceRun run, Supplier<GrowingCluster> start) {
        progress.accept("starting " + layout.shards() + " shards with " + layout.replicas() + " replica(s) each");
        return session.with(start, run::run);
    }
}
