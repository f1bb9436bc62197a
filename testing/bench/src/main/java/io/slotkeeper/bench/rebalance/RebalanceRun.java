package io.slotkeeper.bench.rebalance;

import io.slotkeeper.bench.cluster.BenchFailure;
import io.slotkeeper.bench.data.DataFingerprint;
import io.slotkeeper.bench.data.DataSet;
import io.slotkeeper.bench.report.Distribution;
import io.slotkeeper.testkit.Login;
import io.slotkeeper.testkit.NativeCluster;
import io.slotkeeper.testkit.check.CheckingClient;
import io.slotkeeper.testkit.check.StrayKeys;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redis.clients.jedis.HostAndPort;

/** Fills one cluster, adds a shard under load, and compares the data before and after. Not thread-safe. */
record RebalanceRun(DataSet data, int clients, Duration pause, Consumer<String> progress) {
    private static final int KEYS_PER_CLIENT = 4_000;
    private static final long WARM_ANSWERS = 20_000;
    private static final long WARM_LIMIT_NANOS = 120_000_000_000L;
    private static final long IDLE_NANOS = 3_000_000_000L;

    RebalanceOutcome run(GrowingCluster cluster) {
        List<HostAndPort> all = Stream.concat(cluster.addresses().stream(), cluster.spares().stream())
                .toList();
        progress.accept(cluster.name() + ": writing " + data.keys() + " keys");
        DataFingerprint.write(data, cluster.addresses());
        DataFingerprint before = DataFingerprint.of(data, cluster.addresses());
        if (before.missing() > 0) {
            throw new BenchFailure(before.missing() + " keys are missing before anything moves.");
        }
        List<Integer> slots = IntStream.range(0, NativeCluster.SLOTS).boxed().toList();
        try (CheckingClient client = new CheckingClient(cluster.addresses(), Login.NONE, pause)
                .start(clients, slots, KEYS_PER_CLIENT, data.seed())) {
            warmUp(client);
            long idleFrom = System.nanoTime();
            // Measure the client latencies while no slots move.
            LockSupport.parkNanos(IDLE_NANOS);
            long idleTo = System.nanoTime();
            cluster.join();
            progress.accept(cluster.name() + ": moving");
            long from = System.nanoTime();
            cluster.grow();
            long to = System.nanoTime();
            client.stop();
            progress.accept(cluster.name() + ": comparing");
            return new RebalanceOutcome(
                    cluster.name(),
                    (to - from) / 1e9,
                    DataFingerprint.count(cluster.spares()),
                    distribution(client.latencies(idleFrom, idleTo)),
                    distribution(client.latencies(from, to)),
                    client.failures() + client.unexpected().size(),
                    client.wrong().size(),
                    before.differences(DataFingerprint.of(data, all)),
                    StrayKeys.count(all, Login.NONE),
                    Stream.concat(client.wrong().stream(), client.unexpected().stream())
                            .findFirst()
                            .or(client::firstFailure)
                            .orElse(""));
        }
    }

    /** Warms up the client's JIT, so that its compilation does not count against any system. */
    private static void warmUp(CheckingClient client) {
        long begin = System.nanoTime();
        while (client.answers() < WARM_ANSWERS) {
            if (System.nanoTime() - begin > WARM_LIMIT_NANOS) {
                throw new BenchFailure("The clients got only " + client + " in two minutes.");
            }
            LockSupport.parkNanos(10_000_000);
        }
    }

    private static Distribution distribution(long[] nanos) {
        if (nanos.length == 0) {
            throw new BenchFailure("No request was sent while slots moved: use more --clients or a shorter --pause.");
        }
        return Distribution.ofNanos(Arrays.stream(nanos).boxed().toList());
    }
}
